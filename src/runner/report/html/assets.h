/*
 * assets.h - files that the program carries for its page: our own style and script, and the chart
 * library where the build could get it.
 */
#ifndef REPORT_HTML_ASSETS_H
#define REPORT_HTML_ASSETS_H

#include "base/asset.h"

extern const struct asset asset_page_css, asset_page_js, asset_inspector_js,
	asset_labels_js, asset_player_js;
extern const struct asset asset_uplot_js, asset_uplot_css, asset_uplot_licence;

#endif
