/*
 * page.mjs - the HTML report in a real browser, opened from disk: node page.mjs NAME=FILE.html ...
 *
 * Prints TAP. BROWSER_MODULES: the folder that has node_modules; CHROMIUM: the browser. What a page is made of,
 * and roughly how it looks in light, dark and on paper, is held against kept/NAME.json; KCHAOS_ACCEPT=1 writes it.
 * labels:NAME=FILE.html only measures its texts.
 * operated:NAME=FILE.html leaves that out, and the checks of accessibility. proof:NAME=FILE.html runs PROOFS[NAME].
 */
import { readFileSync, writeFileSync, existsSync, mkdirSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { faultsOfLabels } from "./labels.mjs";

const need = createRequire(join(resolve(process.env.BROWSER_MODULES), "from.js"));
const { chromium } = need("playwright-core");
const { PNG } = need("pngjs");
const axe = readFileSync(need.resolve("axe-core/axe.min.js"), "utf8");
const here = dirname(fileURLToPath(import.meta.url));
const shots = process.env.SHOTS;

let failed = 0;

function say(name, problems) {
	failed += problems.length > 0;
	console.log((problems.length ? "not ok - " : "ok - ") + name);
	for (const p of problems)
		console.log("# " + String(p).replace(/\n/g, "\n# "));
}

async function check(name, f) {
	const problems = [];
	try {
		await f((good, what) => { if (!good) problems.push(what); });
	} catch (e) {
		problems.push(e.stack);
	}
	say(name, problems);
}

/* ---- a page, watched ---- */

async function open(browser, file, options) {
	const context = await browser.newContext({ viewport: { width: 1280, height: 900 }, offline: true, ...options });
	const page = await context.newPage();
	const url = pathToFileURL(file).href;
	page.complaints = [];
	page.on("console", (m) => page.complaints.push("console: " + m.text()));
	page.on("pageerror", (e) => page.complaints.push("error: " + e.message));
	page.on("request", (r) => { if (r.url().split("#")[0] !== url) page.complaints.push("request: " + r.url().slice(0, 200)); });
	await page.goto(url);
	return page;
}

const view = (page) => page.evaluate(() => {
	const t = document.querySelector(".timeline");
	return { from: +t.style.getPropertyValue("--from"), span: +t.style.getPropertyValue("--span"), full: +t.dataset.span };
});

async function track(page) {
	await page.locator(".timeline").first().scrollIntoViewIfNeeded();
	await page.evaluate(() => document.querySelector(".timeline").scrollIntoView());
	return page.locator(".under").first().boundingBox();
}

async function drag(page, from, to, key) {
	const box = await track(page), y = box.y + 60;
	if (key)
		await page.keyboard.down(key);
	await page.mouse.move(box.x + box.width * from, y);
	await page.mouse.down();
	await page.mouse.move(box.x + box.width * (from + to) / 2, y);
	await page.mouse.move(box.x + box.width * to, y);
	await page.mouse.up();
	if (key)
		await page.keyboard.up(key);
}

const near = (a, b, by) => Math.abs(a - b) <= by;

/* ---- what it does ---- */

async function firstScreen(page, good, hasLanes) {
	const nodes = await page.locator(".picture").count() ? ".picture" : ".lane.node";
	for (const what of [".verdict", ".sentence", ...hasLanes ? [".lane.phases", nodes] : []]) {
		const box = await page.locator(what).first().boundingBox();
		good(box && box.y + box.height <= 900, what + " is not on the first screen");
	}
	good(await page.locator("tr.pass:visible").count() === 0, "expectations that hold are not folded");
	const top = async (what) => (await page.locator(what).first().boundingBox()).y;
	if (await page.locator(".findings li").count())
		good(await top(".findings li") < Math.min(850, await top("#r1-timeline")), "no finding is on the first screen");
	good(await top("#r1-timeline") < await top("#r1-expect-h"), "the expectations are above the timeline");
	good(await page.locator("section:visible").count() === 1, "more than the timeline is unfolded");
	good(await page.locator("a:not(.skip)").evaluateAll((all, y) => all.every((a) => !a.checkVisibility() || a.getBoundingClientRect().y >= y),
		await top(".banner")), "there are links above the verdict");
	if (await page.locator(".picture").count())
		good(await top(".banner") < await top(".picture") && await top(".picture") < await top("#r1-timeline"), "the picture is out of order");
	good(!(await page.locator(".banner, .findings").allTextContents()).join().includes("`"), "code has backticks");
	const signs = await page.locator("#r1 .legend i").evaluateAll((all) => all.map((i) => i.className));
	good(new Set(signs).size === signs.length, "the legend has a sign twice: " + signs);
	good(await page.locator(".flag", { hasText: /^▼ wait/ }).count() === 0, "a wait is shown as a fault");
	const fold = page.locator("#r1-expect-h");
	await fold.click();
	good(await page.locator("#r1-expect tr:visible").count() === await page.locator("#r1-expect tr").count(), "one click does not open all expectations");
	if (await page.locator(".banner.fail").count())
		good(await page.locator("#r1-expect tbody tr").first().getAttribute("class") === "fail", "failed expectations are not first");
	await fold.click();
}

async function hover(page, good) {
	const box = await track(page);
	await page.mouse.move(box.x + box.width * 0.5, box.y + 60);
	await page.waitForFunction(() => document.querySelector(".now").textContent !== "");
	const got = await page.evaluate(() => {
		const root = document.querySelector(".timeline");
		const t = parseFloat(root.querySelector(".now").textContent);
		const lanes = Array.from(root.querySelectorAll(".lane:not(.axis)")).filter((l) => l.checkVisibility());
		return {
			t, half: +root.dataset.span / 2,
			empty: lanes.filter((l) => l.querySelector(".value").textContent === "").length,
			node: lanes.filter((l) => l.matches(".node")).map((l) => [l.querySelector(".value").textContent,
				Array.from(l.querySelectorAll(".bar")).some((b) => b.textContent === l.querySelector(".value").textContent &&
					+b.style.getPropertyValue("--a") <= t + 0.1 && t - 0.1 <= +b.style.getPropertyValue("--b"))]),
		};
	});
	good(near(got.t, got.half, got.half / 50), "the middle is not at " + got.half + " but " + got.t);
	good(got.empty === 0, got.empty + " lanes show no value");
	good(got.node.length > 0, "no node has a lane");
	for (const [text, found] of got.node)
		good(found, "a node's value is no bar there: " + text);
	await page.mouse.move(box.x + box.width * 0.5, box.y - 30);
	await page.waitForFunction(() => document.querySelector(".now").textContent === "");
}

async function zoom(page, good) {
	await drag(page, 0.25, 0.5);
	let v = await view(page);
	good(near(v.from, v.full * 0.25, v.full / 50) && near(v.span, v.full * 0.25, v.full / 50), "drag: " + JSON.stringify(v));
	const svg = await page.evaluate(() => Array.from(document.querySelectorAll(".timeline")[0].querySelectorAll(".plot svg"),
		(s) => +s.getAttribute("viewBox").split(" ")[2]));
	good(svg.every((w) => near(w, v.span, 0.01)), "charts are not zoomed: " + svg);
	await drag(page, 0.5, 0.25, "Shift");
	const panned = await view(page);
	good(near(panned.from, v.from + v.span / 4, v.full / 50) && near(panned.span, v.span, 0.01), "pan: " + JSON.stringify(panned));
	await page.click('button[data-do="earlier"]');
	good((await view(page)).from < panned.from, "the button does not pan");
	await page.click('button[data-do="in"]');
	good(near((await view(page)).span, v.span / 2, 0.01), "the button does not zoom");
	await page.click('button[data-do="reset"]');
	v = await view(page);
	good(v.from === 0 && near(v.span, v.full, 0.001), "reset: " + JSON.stringify(v));
}

async function keys(page, good) {
	const axis = page.locator(".axis .track").first();
	await axis.focus();
	const before = +(await axis.getAttribute("aria-valuenow"));
	await page.keyboard.press("ArrowRight");
	good(+(await axis.getAttribute("aria-valuenow")) > before, "the arrow does not move on");
	good(/s\. .+: /.test(await axis.getAttribute("aria-valuetext")), "no value is read out");
	await page.keyboard.press("+");
	let v = await view(page);
	good(near(v.span, v.full / 2, 0.01), "+ does not zoom: " + JSON.stringify(v));
	await page.keyboard.press("0");
	v = await view(page);
	good(near(v.span, v.full, 0.001), "0 does not reset");
	await axis.blur();
}

/* An outage is several bars if it is partial at first; a sliver lies under its neighbour. */
async function widestOutage(page) {
	const widths = await page.locator(".served a.bar").evaluateAll((all) => all.map((b) => b.offsetWidth));
	return page.locator(".served a.bar").nth(Math.max(0, widths.indexOf(Math.max(...widths))));
}

/* The panel begins with the reason, has no logs yet, and leaves the selected row in sight. */
async function reasonFirst(page, good) {
	await inSight(page, good, ".detail > :first-child");
	good(await page.locator(".slot .reason, .slot .story").count() === 1, "the panel has no reason");
	good(await page.locator(".slot .line").count() === 0, "the logs are not folded");
	good(await page.evaluate(() => {
		const row = document.querySelector(".bar[aria-current]").closest(".lane").getBoundingClientRect();
		return row.top >= document.querySelector(".axis").getBoundingClientRect().bottom - 1 &&
			row.bottom <= document.querySelector(".slot").getBoundingClientRect().top;
	}), "the selected row is covered");
}

async function evidence(page, good) {
	const bar = await widestOutage(page), slot = page.locator(".slot").first();
	if (await bar.count() === 0) {
		good(await page.locator(".evidence").count() === 0, "there is evidence to which nothing leads");
		return;
	}
	await bar.click();
	good(await slot.isVisible(), "a click opens nothing");
	good(await bar.getAttribute("aria-current") === "true", "the window is not marked");
	const id = (await bar.getAttribute("href")).slice(1);
	const [shown, kept] = await page.evaluate((i) => [document.querySelector(".slot dl").textContent,
		document.getElementById(i).querySelector("dl").textContent], id);
	good(shown === kept && shown.length > 50, "not the evidence of that window");
	await reasonFirst(page, good);
	await page.keyboard.press("Escape");
	good(!await slot.isVisible(), "Escape does not close it");
	good(await bar.evaluate((b) => document.activeElement === b), "the focus does not return");
	await page.keyboard.press("Enter");
	good(await slot.isVisible(), "Enter opens nothing");
	await slot.locator(".shut").click();
	good(!await slot.isVisible(), "the button does not close it");
}

async function themes(page, good) {
	const paper = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
	const before = await paper();
	await page.click(".theme");
	good(await paper() !== before, "the button changes nothing");
	await page.click(".theme");
	good(await paper() === before, "the button does not change back");
}

async function withoutScript(browser, file, good) {
	const page = await open(browser, file, { javaScriptEnabled: false });
	good(await page.locator(".picture svg").count() === await page.locator(".picture svg:visible").count(), "the picture is hidden");
	good(!await page.locator(".player").isVisible(), "the player is shown");
	await page.locator("#r1-course-h").click();
	good(await page.locator("#r1-course table").first().isVisible(), "no table");
	await page.goto(pathToFileURL(file).href + "#r1-again");
	good(await page.locator("#r1-again").isVisible(), "a link does not open its section");
	good(await page.locator(".lane").first().isVisible(), "no lanes");
	good(!await page.locator(".tools").first().isVisible(), "buttons that do nothing are shown");
	if (await page.locator("a.bar").count()) {
		const id = await page.locator("a.bar").first().getAttribute("href");
		await page.goto(pathToFileURL(file).href + id);
		good(await page.locator(id).isVisible(), "a window's link does not lead to its evidence");
	}
	await page.emulateMedia({ media: "print" });
	good(await page.locator("#r1-expect").isVisible(), "a section stays folded on paper");
	await page.context().close();
}

/* Wide, then narrow with everything unfolded. */
async function labels(page, good, widths = [1366, 360]) {
	for (const width of widths) {
		await page.setViewportSize({ width, height: 900 });
		await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() => requestAnimationFrame(done)))));
		for (const fault of await page.evaluate(faultsOfLabels))
			good(false, `${width} px: ${fault}`);
	}
	await page.evaluate(() => document.querySelectorAll(".fold").forEach((d) => { d.open = true; }));
	good(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), "unfolded, the page scrolls sideways");
	await page.evaluate(() => document.querySelectorAll(".fold").forEach((d) => { d.open = false; }));
	await page.setViewportSize({ width: 1280, height: 900 });
}

/* ---- for whom it is ---- */

async function accessible(browser, file, scheme, good, searched) {
	const page = await open(browser, file, { colorScheme: scheme });
	await page.evaluate(() => document.querySelectorAll("details.group").forEach((d) => { d.open = true; }));
	if (await page.locator(".served a.bar").count())
		await (await widestOutage(page)).click();
	await page.evaluate(() => document.querySelectorAll("details").forEach((d) => { d.open = true; }));
	if (searched)
		await typed(page, searched);
	/* The policy keeps scripts out that come by an element; the debugger's are none. */
	await page.evaluate(axe);
	const got = await page.evaluate(() => window.axe.run(document, { resultTypes: ["violations"] }));
	for (const v of got.violations)
		good(false, v.id + " (" + v.impact + "): " + v.help + "\n" +
			v.nodes.slice(0, 4).map((n) => n.html.slice(0, 160) + " - " + (n.any[0] || n.all[0] || n.none[0] || {}).message).join("\n"));
	await page.context().close();
}

/* ---- how it looks, by structure ---- */

const structure = (page) => page.evaluate(() => ({
	sections: Array.from(document.querySelectorAll("section"), (s) => s.id),
	lanes: Array.from(document.querySelectorAll(".lane"), (l) => l.className.replace("lane ", "") + " " +
		l.querySelectorAll(".bar").length),
	tables: Array.from(document.querySelectorAll("table"), (t) => t.rows.length + "x" + t.rows[0].cells.length),
	evidence: document.querySelectorAll(".evidence").length,
	verdict: document.querySelector(".banner").className,
}));

/* Shares of the picture that are dark, and that are of a strong red or blue: what does not hang on a font. */
function impression(png) {
	const { data, width, height } = PNG.sync.read(png);
	let dark = 0, red = 0, blue = 0;
	for (let i = 0; i < data.length; i += 4) {
		const [r, g, b] = [data[i], data[i + 1], data[i + 2]];
		dark += 0.2126 * r + 0.7152 * g + 0.0722 * b < 128;
		red += r - b > 60;
		blue += b - r > 15;
	}
	const share = (n) => +(n / (width * height)).toFixed(3);
	return { dark: share(dark), red: share(red), blue: share(blue) };
}

async function impressionOf(browser, file, name, look) {
	const page = await open(browser, file, { colorScheme: look === "dark" ? "dark" : "light" });
	if (look === "print")
		await page.emulateMedia({ media: "print" });
	await page.waitForTimeout(200);
	const png = await page.locator(".timeline").first().screenshot();
	if (shots) {
		mkdirSync(shots, { recursive: true });
		writeFileSync(join(shots, name + "-" + look + ".png"), await page.screenshot({ fullPage: look === "print" }));
	}
	await page.context().close();
	return impression(png);
}

async function looks(browser, file, name, made, good) {
	const now = { structure: made };
	for (const look of ["light", "dark", "print"])
		now[look] = await impressionOf(browser, file, name, look);
	good(now.light.dark < 0.4 && now.print.dark < 0.4, "light or paper is dark: " + JSON.stringify(now));
	good(now.dark.dark > 0.6, "dark is light: " + JSON.stringify(now.dark));
	const path = join(here, "kept", name + ".json");
	if (process.env.KCHAOS_ACCEPT) {
		mkdirSync(dirname(path), { recursive: true });
		writeFileSync(path, JSON.stringify(now, null, "\t") + "\n");
	}
	if (!existsSync(path)) {
		good(false, path + " is not there; next step: look at the page, then KCHAOS_ACCEPT=1 make test-browser");
		return;
	}
	const kept = JSON.parse(readFileSync(path, "utf8"));
	for (const part of Object.keys(kept.structure))
		good(JSON.stringify(kept.structure[part]) === JSON.stringify(now.structure[part]),
			part + ": kept " + JSON.stringify(kept.structure[part]) + "\nnow " + JSON.stringify(now.structure[part]));
	for (const look of ["light", "dark", "print"])
		for (const what of Object.keys(kept[look]))
			good(near(kept[look][what], now[look][what], 0.06), look + ", share of " + what + ": kept " + kept[look][what] +
				", now " + now[look][what]);
}

/* ---- a large one: thirty nodes, a thousand partitions, fifty workloads ---- */

const seenLanes = (page) => page.evaluate(() => Array.from(document.querySelectorAll(".lane:not(.axis)"))
	.filter((l) => l.checkVisibility()).map((l) => l.querySelector(".name").textContent));

/* The time until what was done is on the screen, in ms. */
const took = (page, f, arg) => page.evaluate(([body, a]) => new Promise((done) => {
	const began = performance.now();
	new Function("a", body)(a);
	requestAnimationFrame(() => requestAnimationFrame(() => done(performance.now() - began)));
}), [f, arg]);

const typed = (page, text) => took(page, `const i = document.querySelector(".search");
	i.value = a; i.dispatchEvent(new Event("input", { bubbles: true }));`, text);

/* Limits are for a machine that is busy; what was measured is told. */
async function measure(browser, file, good) {
	const began = Date.now();
	const page = await open(browser, file);
	await page.waitForFunction(() => document.documentElement.classList.contains("js"));
	const loaded = Date.now() - began;
	const nodes = await page.evaluate(() => document.querySelectorAll("*").length);
	const keys = [];
	for (const text of ["w", "wr", "writer-0", "writer-07", "kafka1", ""])
		keys.push(await typed(page, text));
	const slowest = Math.max(...keys);
	console.log("# loaded in " + loaded + " ms, " + nodes + " elements, a keystroke of a search at most " + slowest.toFixed(0) + " ms");
	good(loaded < 5000, "loaded in " + loaded + " ms");
	good(nodes < 100000, nodes + " elements");
	good(slowest < 2000, "keystrokes took " + keys.map((k) => k.toFixed(0)) + " ms");
	await page.context().close();
}

async function groups(page, good) {
	const lanes = await seenLanes(page);
	good(lanes.length < 30, lanes.length + " lanes are seen at first: " + lanes);
	good(lanes.some((l) => /nodes \(27\)/.test(l)) && lanes.some((l) => /ISR \(50\)/.test(l)) &&
		lanes.some((l) => /workloads \(50\)/.test(l)), "not told together: " + lanes);
	const summary = page.locator("details.group > summary").first();
	await summary.focus();
	await page.keyboard.press("Enter");
	await page.waitForFunction((n) => Array.from(document.querySelectorAll(".lane")).filter((l) => l.checkVisibility()).length > n + 1,
		lanes.length);
	await page.keyboard.press("Enter");
	good((await seenLanes(page)).length === lanes.length, "a group does not close again");
	await summary.locator(".track").click();
	good((await seenLanes(page)).length === lanes.length, "a click on the time axis opens a group");
}

async function search(page, good) {
	const before = await seenLanes(page);
	await page.locator("h2").first().click();
	await page.keyboard.press("/");
	good(await page.evaluate(() => document.activeElement.matches(".search")), "/ does not lead to the search");
	await page.keyboard.type("kafka17");
	await page.waitForFunction(() => document.querySelector(".hits").textContent !== "");
	let lanes = await seenLanes(page);
	good(lanes.some((l) => l.startsWith("kafka17")) && !lanes.some((l) => l.startsWith("kafka18")), "kafka17: " + lanes);
	await typed(page, "writer-07");
	lanes = await seenLanes(page);
	good(lanes.some((l) => l.startsWith("writer-07")) && !lanes.some((l) => l.startsWith("writer-08")), "writer-07: " + lanes);
	const part = await page.evaluate(() => document.querySelector(".members > .lane.part .name span").textContent);
	await typed(page, part);
	lanes = await seenLanes(page);
	good(lanes.some((l) => l === part), part + ": " + lanes);
	const rows = await page.evaluate(() => Array.from(document.querySelectorAll("table:not(.expect) tbody tr:not(.off)"), (r) => r.textContent));
	good(rows.every((r) => r.includes(part)), "rows without it stay: " + rows.slice(0, 3));
	await typed(page, "no such thing");
	good(await page.locator(".hits").textContent() === "nothing found", "nothing found is not said");
	await page.locator(".search").focus();
	await page.keyboard.press("Escape");
	await page.waitForFunction(() => document.querySelector(".hits").textContent === "");
	await page.waitForTimeout(100);
	good(JSON.stringify(await seenLanes(page)) === JSON.stringify(before), "not as before: " + await seenLanes(page));
	good(await page.locator("tr.off").count() === 0, "rows stay away");
}

async function large(browser, name, file) {
	await check(name + ": loads and searches in time", (good) => measure(browser, file, good));
	const page = await open(browser, file);
	await check(name + ": no label is cut off or overlaps another", (good) => labels(page, good));
	await check(name + ": lanes alike are told together, and open", (good) => groups(page, good));
	await check(name + ": a search finds nodes, workloads, partitions", (good) => search(page, good));
	await check(name + ": pointing shows values in every lane", (good) => hover(page, good));
	await check(name + ": no complaint on the console, no request", async (good) => good(page.complaints.length === 0,
		page.complaints.join("\n")));
	await page.context().close();
	await check(name + ": readable without a script", (good) => withoutScript(browser, file, good));
	for (const scheme of ["light", "dark"])
		await check(name + ": axe finds nothing in " + scheme, (good) => accessible(browser, file, scheme, good));
	await check(name + ": axe finds nothing in what a search found", (good) => accessible(browser, file, "light", good, "kafka17"));
	await check(name + ": axe finds nothing when nothing is found", (good) => accessible(browser, file, "dark", good, "no such thing"));
}

/* ---- from the verdict to the evidence ---- */

/* It can be read without scrolling. */
async function inSight(page, good, where, hasText) {
	const found = page.locator(".slot " + where, { hasText }).first();
	good(await found.count() && await found.evaluate((el) => {
		const box = el.getBoundingClientRect();
		return el.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2));
	}), `not in sight in ${where}: ${hasText}`);
}

const pictured = (page, run = "#r1") => page.locator(run + " .picture [data-node]").evaluateAll((all) => all.map((n) => n.dataset.state).join());
const playhead = (page, run = "#r1") => page.locator(run + " .playhead i").evaluate((i) => +i.style.getPropertyValue("--a"));
const tile = (page, key) => page.locator(`.picture [data-tile="${key}"] text`).allTextContents().then((texts) => texts.join(" "));

const PROOFS = {
	"guide-first-run": {
		async "a first run has a few hundred words unfolded"(page, good) {
			const words = await page.evaluate(() => document.body.innerText.split(/\s+/).length);
			good(words < 450, words + " words");
			const [due, served] = JSON.parse(await page.textContent("#data"))[1].lines.map((line) => line.values);
			good(served.some((v, i) => v < 0.9 * due[i]), "a pause is smoothed away");
			await (await widestOutage(page)).click();
			const pause = await page.textContent(".slot");
			good(/· \d+ ms/.test(pause) && !/share of the time|observations/.test(pause), "a pause has parts: " + pause);
		},
	},
	"majority-outage": {
		async "picture, panels and shares agree with the verdict"(page, good) {
			good(await tile(page, "online") === "Partitions online 5 of 16", await tile(page, "online"));
			good(await tile(page, "in-sync") === "Replicas in sync 16 of 48", await tile(page, "in-sync"));
			good(/without a majority.*16 of 48/.test(await page.textContent("#r1-course")), "dead nodes are in sync");
			const shares = (await page.textContent("main")).match(/99\.91\d(?= ?%)/g);
			good(new Set(shares).size === 1, "one share is " + shares);
			await page.locator(".served a.all").nth(1).click();
			await inSight(page, good, ".reason", /^below min ISR/);
			const panel = await page.textContent(".detail");
			good(/kafka1 not responding/.test(panel) && !/no quorum|\b(silent|hit)\b/.test(panel), panel);
		},
		async "a phase shows its picture, which follows the time and is saved"(page, good) {
			await page.setViewportSize({ width: 1366, height: 768 });
			await page.locator(".phase", { hasText: "without a majority" }).click();
			await inSight(page, good, '.scene [data-state="killed"]');
			good(await page.locator(".slot .line").count() === 0, "the logs are not folded");
			await page.press(".axis .track", "Home");
			good(await page.locator('.scene [data-state="up"]').count() === 3, "the panel's picture stays behind");
			const [download] = await Promise.all([page.waitForEvent("download"), page.click(".save")]);
			const svg = readFileSync(await download.path(), "utf8");
			good(/^<svg xmlns.*3 of 3 nodes up.*<style>.*\.kp-bad.*<\/svg>$/s.test(svg), "saved: " + svg.slice(0, 300));
		},
		async "a link restores moment and zoom, also without the clipboard API"(page, good) {
			await drag(page, 0.3, 0.7);
			good(await page.locator(".flag:visible").count() === 1, "an earlier action stands at the edge");
			await page.press(".axis .track", "Shift+ArrowRight");
			await page.evaluate(() => {
				Object.defineProperty(navigator, "clipboard", { value: undefined });
				addEventListener("copy", (ev) => { window.copied = ev.target.value; });
			});
			const other = await page.context().newPage();
			for (const panel of [1, 0]) {
				await page.locator(".link").nth(panel).click();
				good(await page.locator(".link").nth(panel).textContent() === "Copied", "the button says nothing");
				await other.goto("about:blank");
				await other.goto(await page.evaluate(() => window.copied));
				const [mine, theirs] = await Promise.all([page, other].map(async (p) => [...Object.values(await view(p)), await playhead(p)]));
				good(mine.every((t, i) => near(t, theirs[i], 0.002)), `${other.url()} shows ${theirs}, not ${mine}`);
				good(await other.locator(".slot:visible").count() === panel, "the panel is not as it was");
				await page.keyboard.press("Escape");
			}
		},
	},
	"live-user-data-unclean": {
		async "figure, picture and timeline show the user's loss, and a steady rate is a line"(page, good) {
			good(/^expected: at most 0 .*observed: 426$/.test((await page.textContent(".figures .decided")).trim()), await page.textContent(".figures"));
			good(await tile(page, "damaged") === "By the end: topic clicks records lost", await tile(page, "damaged"));
			good(/^clickstopicat least 426/.test(await page.textContent(".lane.untimed")), "clicks is not on the timeline");
			const [due, served] = JSON.parse(await page.textContent("#data"))[1].lines.map((line) => line.values);
			good(due.every((v) => near(v, 30, 0.5)), "30/s is drawn as " + [...new Set(due)]);
			good(Math.min(...served) < 15, "the outage is smoothed away");
		},
	},
	"homework-example": {
		async "an outage without a quorum has its cause"(page, good) {
			const panels = await page.locator(".evidence", { hasText: "· no quorum" }).allTextContents();
			good(panels.length === 2 && panels.every((text) => text.includes("causestop kafka2")), panels.join("\n"));
		},
	},
	"minority-kill": {
		async "the picture begins with the worst state, and follows pointer, click and outage"(page, good) {
			good(await pictured(page) === "killed,up,up", "at first: " + await pictured(page));
			const box = await track(page);
			await page.mouse.move(box.x + box.width * 0.1, box.y + 60);
			await page.waitForSelector('.picture [data-node="1"][data-state="up"]');
			await page.mouse.move(box.x, box.y - 30);
			await page.waitForSelector('.picture [data-node="1"][data-state="killed"]');
			await page.locator(".axis .track").click({ position: { x: box.width * 0.1, y: 5 } });
			await page.mouse.move(0, 0);
			good(await pictured(page) === "up,up,up" && near(await playhead(page), 3.8, 0.2), "a click does not hold its time");
			await (await widestOutage(page)).press("Enter");
			good(await pictured(page) === "killed,up,up", "it does not follow an outage");
			await inSight(page, good, ".scene", "killed");
		},
		async "keys move the picture, and play the run"(page, good) {
			await page.press(".axis .track", "Home");
			await page.focus(".player input");
			good(await pictured(page) === "up,up,up", "it does not follow the time axis");
			for (let i = 0; i < 9 && await pictured(page) === "up,up,up"; i++)
				await page.keyboard.press("ArrowRight");
			const killed = await playhead(page);
			good(near(killed, 8, 0.3), "the arrows do not lead from change to change: " + killed);
			await page.press(".player button", "Enter");
			await page.waitForFunction((t) => +document.querySelector(".player input").value > t + 0.1, killed);
			await page.keyboard.press("Space");
			good(await page.textContent(".player button") === "Play" && await playhead(page) < 20, "it does not pause");
		},
		async "with reduced motion it plays in steps"(page, good) {
			await page.emulateMedia({ reducedMotion: "reduce" });
			await page.click(".player button");
			await page.waitForFunction(() => +document.querySelector(".player input").value > 0);
			const times = JSON.parse(await page.textContent(".picture script")).map((frame) => frame[0]);
			good(times.includes(await playhead(page)), "it glides: " + await playhead(page));
		},
		async "the picture is dark on a dark page, and whole on a narrow one"(page, good) {
			await page.emulateMedia({ colorScheme: "dark" });
			good(impression(await page.locator(".drawing").screenshot()).dark > 0.6, "it stays light");
			await page.setViewportSize({ width: 360, height: 740 });
			const { x, width } = await page.locator(".picture svg").boundingBox();
			good(x >= 0 && x + width <= 360 && await page.locator(".says").isVisible(), "it is cut off, or not told in words");
			await (await widestOutage(page)).click();
			await reasonFirst(page, good);
		},
	},
	"minority-no-exec": {
		async "a failed outage opens its reason and its fix, and the logs on request"(page, good) {
			await page.locator('.proof[href^="#r1-w"]').first().click();
			await reasonFirst(page, good);
			await inSight(page, good, ".advice", "Fix:");
			await page.click('[data-tab="logs"]');
			await inSight(page, good, ".line");
			await inSight(page, good, ".reason");
		},
	},
	"live-watch-topics-down": {
		async "the tile and the picture show the failure"(page, good) {
			good(/^longest outage7\.00 s/.test(await page.textContent(".figures .decided")), await page.textContent(".figures"));
			good(/unavailable/.test(await page.textContent('.picture [data-tile="whole-cluster"]')), "the picture shows no outage");
			await page.click(".banner .proof");
			await reasonFirst(page, good);
			await inSight(page, good, ".story code", "./maintain");
			await inSight(page, good, ".advice", "Fix:");
		},
	},
	"spring-bugs": {
		async "the verdict leads to the refused send"(page, good) {
			await page.click(".banner .proof");
			await inSight(page, good, ".history li", /app: .*Exception thrown when sending.*00573/);
			await inSight(page, good, ".history li", "missing in topic orders");
			await inSight(page, good, ".line", "RecordTooLargeException");
			await page.click('[data-tab="errors"]');
			await inSight(page, good, "tr", /producer-1.*TOO_LARGE/);
		},
		async "the second finding leads to the retries that ran out"(page, good) {
			await page.locator(".findings .proof").nth(1).click();
			await inSight(page, good, ".history li", "found in topic orders");
			await inSight(page, good, ".line", /exhausted for orders-\d@\d+/);
		},
		async "the requests are lost, not Kafka's records"(page, good) {
			const counts = await page.locator(".lane.damage", { hasText: "lost" }).locator(".bar").allTextContents();
			good(counts.reduce((n, c) => n + +c, 0) === 32, "on the timeline: " + counts);
			const reverts = (await page.locator(".flag, .story li").allTextContents()).filter((text) => /reverted:|faults reverted/.test(text));
			good(reverts.length === 2 && reverts.every((text) => text.includes("kill kafka3")), "what was reverted? " + reverts);
			good(await tile(page, "damaged") === "By the end: users accepted requests lost", "the picture shows no loss");
			await labels(page, good, [390]);
			good(/accepted requests lost32.*Kafka lost 0 of 722/.test(await page.textContent(".figures")), "the tile blames Kafka");
		},
		async "keys open a stalled bar, with the application's topic"(page, good) {
			await page.locator(".lane.served", { hasText: "stalled" }).locator('.bar[tabindex="0"]').first().focus();
			for (let i = 0; i < 9 && !/stalled/.test(await page.textContent(":focus")); i++)
				await page.keyboard.press("ArrowRight");
			await page.keyboard.press("Enter");
			await inSight(page, good, ".title", "stalled");
			await page.press('[data-tab="leaders"]', "Enter");
			await inSight(page, good, "tr", /orders\/\d.*kafka\d/);
		},
		async "a dragged time has new lines first, a filter and a link"(page, good) {
			await drag(page, 0.05, 0.95);
			await inSight(page, good, ".part", "Did not occur before");
			await page.fill(".slot input", "thrown SENDING -00574");
			await page.selectOption(".slot select", "app");
			await inSight(page, good, ".line", /LoggingProducerListener.*×\d\d/);
			const shown = await page.textContent(".slot"), other = await page.context().newPage();
			await other.goto(page.url());
			good(await other.textContent(".slot") === shown, "the link shows something else: " + page.url());
			await other.click(".line summary");
			const each = await other.textContent(".each");
			good(/07:40:01\.\d+ UTC/.test(each) && each.includes("00575") && !each.includes("00574"), "unfolded: " + each.slice(0, 500));
			await page.goBack();
			await page.locator(".slot").waitFor({ state: "hidden" });
		},
	},
	"design-dual-write": {
		async "the verdict leads to a request in one place only"(page, good) {
			await page.click(".banner .proof");
			for (const step of ["HTTP_500", "found in table orders", "missing in topic orders"])
				await inSight(page, good, ".history li", step);
		},
		async "leaders are marked as stale while all brokers are down"(page, good) {
			await page.locator(".phase", { hasText: "all brokers die" }).click();
			await page.click('[data-tab="leaders"]');
			await inSight(page, good, ".doubt", "no broker responds");
			await inSight(page, good, "tr.stale", "kafka");
			good(await page.locator(".moved", { hasText: "kafka1" }).count() === 0, "the old metadata of a returning broker counts");
		},
	},
	"live-planted-loss": {
		async "the verdict leads to the truncation and the new leader"(page, good) {
			await page.click(".banner .proof");
			await inSight(page, good, ".history li", /kafka3: .*Truncating to offset 305/);
			await page.click('[data-tab="leaders"]');
			await inSight(page, good, "tr", /fragile\/0.*kafka3/);
			await inSight(page, good, ".moved", "kafka1");
			good(await page.textContent(".harm") === "194", "the loss is not on the timeline");
			await page.keyboard.press("Escape");
			await page.click(".harm");
			await inSight(page, good, ".history li", "missing in fragile/0");
		},
	},
	"kafkajs-bugs": {
		async "a crash leads to its last error"(page, good) {
			await page.locator(".findings li", { hasText: "worker exited" }).locator(".proof").first().click();
			await inSight(page, good, ".line", /worker.*fetch failed/);
		},
	},
	markup: {
		async "log lines stay text, in the second run of a Russian page"(page, good) {
			await page.goto(page.url() + "#r2-timeline&t=0,99&q=planted+script&order=time&tab=constructor&bar=-1");
			await page.waitForSelector("#r2 .line");
			for (const n of [1, 2])
				good((await page.textContent("#r2 .pane")).includes(`planted ~${n}  </script><!-- <b id="planted">&amp;\\ я `), "line " + n + " is changed");
			good(await page.locator("#planted, #r1 .slot:visible").count() === 0, "it became markup, or the first run shows it");
		},
		async "each run has its own picture"(page, good) {
			const first = await playhead(page);
			await page.press("#r2 .player input", "Home");
			good(await playhead(page, "#r2") === 0 && await playhead(page) === first, "the slider moves the wrong run");
		},
	},
};

async function proofLooks(browser, name, file, good) {
	for (const [colorScheme, width] of [["light", 1280], ["dark", 390], ...shots ? [["dark", 1280], ["light", 390]] : []]) {
		const page = await open(browser, file, { colorScheme, viewport: { width, height: 900 } });
		await page.click(".banner .proof");
		await page.evaluate(axe);
		for (const tab of ["logs", "leaders", "errors"]) {
			await page.click(`[data-tab="${tab}"]`);
			if (shots)
				await page.screenshot({ path: join(shots, `${name}-${tab}-${colorScheme}-${width}.png`) });
			const got = await page.evaluate(() => window.axe.run(".slot", { resultTypes: ["violations"] }));
			got.violations.forEach((v) => good(false, `${tab}: ${v.id}: ${v.nodes[0].html}`));
			good(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), tab + " is wider than " + width);
		}
		await page.context().close();
	}
}

async function proofs(browser, name, file) {
	for (const [what, test] of Object.entries(PROOFS[name])) {
		const page = await open(browser, file);
		await check(name + ": " + what, async (good) => {
			await test(page, good);
			good(page.complaints.length === 0, page.complaints.join("\n"));
		});
		await page.context().close();
	}
	if (name === "spring-bugs")
		await check(name + ": the panel fits wide and narrow, and axe finds nothing", (good) => proofLooks(browser, name, file, good));
}

/* ---- all of it ---- */

const browser = await chromium.launch({ executablePath: process.env.CHROMIUM, args: ["--no-sandbox", "--disable-gpu"] });
for (const pair of process.argv.slice(2)) {
	const [, onlyOperated, isProof, onlyLabels, name, path] = /^(operated:)?(proof:)?(labels:)?(.*?)=(.*)$/.exec(pair), file = resolve(path);
	if (isProof) {
		await proofs(browser, name, file);
		continue;
	}
	if (name === "several") {
		await check(name + ": side by side, axe finds nothing", (good) => accessible(browser, file, "light", good));
		continue;
	}
	if (name === "large") {
		await large(browser, name, file);
		continue;
	}
	const page = await open(browser, file);
	await check(name + ": no label is cut off or overlaps another", (good) => labels(page, good));
	if (onlyLabels) {
		await page.context().close();
		continue;
	}
	const made = await structure(page);
	const hasTimeline = await page.locator(".timeline").count() > 0;
	const passed = await page.locator(".banner.pass").count() > 0;
	/* Expectations that do not hold come first, and may fill the screen. */
	await check(name + ": the first screen has the verdict, and the timeline or what failed",
		(good) => firstScreen(page, good, passed || !onlyOperated));
	if (hasTimeline) {
		await check(name + ": pointing shows values in every lane", (good) => hover(page, good));
		await check(name + ": zoom, pan and reset", (good) => zoom(page, good));
		await check(name + ": the time axis by keys", (good) => keys(page, good));
		await check(name + ": a window opens its evidence, by click and by key", (good) => evidence(page, good));
		await check(name + ": readable without a script", (good) => withoutScript(browser, file, good));
	}
	if (!onlyOperated)
		await check(name + ": light and dark by a button", (good) => themes(page, good));
	await check(name + ": no complaint on the console, no request", async (good) => good(page.complaints.length === 0,
		page.complaints.join("\n")));
	await page.context().close();
	if (onlyOperated)
		continue;
	for (const scheme of ["light", "dark"])
		await check(name + ": axe finds nothing in " + scheme, (good) => accessible(browser, file, scheme, good));
	await check(name + ": looks as the kept one in light, dark and print", (good) => looks(browser, file, name, made, good));
}
await browser.close();
process.exit(failed ? 1 : 0);
