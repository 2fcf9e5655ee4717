#include "application/analyse/steps.h"

ANALYSIS_STEP(STEP_CAPTURE, .read = find_captured_clients, .trace = history_of_captured,
	      .release = captured_clients_release)
ANALYSIS_STEP(STEP_IDS, .find = find_arrivals, .cover = cover_stores,
	      .trace = history_of_request, .release = arrivals_release)
ANALYSIS_STEP(STEP_APPLICATION, .find = find_application, .cover = cover_application,
	      .release = application_release)
ANALYSIS_STEP(STEP_READERS, .cover = cover_readers)
