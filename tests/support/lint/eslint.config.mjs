/* eslint's recommended rules. Its modules lie where tests/support/tools/linter installs them. */
import { createRequire } from "node:module";

const need = createRequire(new URL("../../../build/tools/node/", import.meta.url));
const globals = need("globals");

export default [
	need("@eslint/js").configs.recommended,
	{ files: ["src/**"], languageOptions: { sourceType: "script", globals: { ...globals.browser, uPlot: "readonly" } } },
	{ ignores: ["src/**"], languageOptions: { globals: globals.node } },
	/* Some of their functions run in the page. */
	{ files: ["tests/replay/browser/**"], languageOptions: { globals: globals.browser } },
];
