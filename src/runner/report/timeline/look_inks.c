#include "runner/report/timeline/look_inks.h"

/* After Okabe and Ito, for colour-blind readers. Only what is well is blue, and nothing is green. */
const struct look_ink look_inks[LOOK_COUNT] = {
	[LOOK_IDLE] = {"idle", "#dde1e8", BAR_MEDIUM, false},
	[LOOK_RUNNING] = {"running", "#8b95a3", BAR_THIN, false},
	[LOOK_FINE] = {"fine", "#0072b2", BAR_THIN, true},
	[LOOK_NAMED] = {"named", "#b5dcf5", BAR_MEDIUM, false},
	[LOOK_DEGRADED] = {"degraded", "#f0e442", BAR_MEDIUM, false},
	[LOOK_ERRORS] = {"errors", "#7a2048", BAR_MEDIUM, true},
	[LOOK_SILENT] = {"silent", "#d98fb8", BAR_MEDIUM, false},
	[LOOK_HIT] = {"hit", "#e69f00", BAR_HIGH, false},
	[LOOK_PAUSED] = {"paused", "#566070", BAR_HIGH, true},
	[LOOK_PARTLY] = {"partly", "#f7b58a", BAR_MEDIUM, false},
	[LOOK_STOPPED] = {"stopped", "#b84400", BAR_HIGH, true},
	[LOOK_DOWN] = {"out", "#b84400", BAR_HIGH, true},
	[LOOK_LAST_KNOWN] = {"frozen", "#a3abb8", BAR_MEDIUM, false},
	[LOOK_HOST_SILENT] = {"away", "#1c2430", BAR_HIGH, true},
	[LOOK_UNKNOWN] = {"unknown", "#ffffff", BAR_HIGH, false},
};
