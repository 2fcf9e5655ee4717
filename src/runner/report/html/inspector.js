/*
 * inspector.js - the panel of a timeline: a history or the reason of an outage, and the logs, leaders and errors of the selected time.
 * All that it shows follows from the address, so each view can be shared. Recorded text only ever becomes text nodes.
 */
"use strict";
(() => {
	/**
	 * Times are milliseconds since the first phase began. inspector*.c write the data.
	 * @typedef {[from: number, to: number]} Span
	 * @typedef {[from: number, to: number, count: number]} Counted
	 * @typedef {[at: number, partition: string, leader: number, isr: number[], replicas: number[]]} Step
	 * @typedef {{steps: Step[], until: number}} Leaders
	 * @typedef {{
	 *   kinds: [source: string, isOfNode: number, level: number, isNew: number, pattern: string][],
	 *   lines: [at: number, order: number, kind: number, difference: string][], omitted: Counted[], unread: string[],
	 *   nodes: [number, string][], doubts: [number, number, string][], own: Leaders, internal: Leaders,
	 *   errors: [client: string, request: string, name: string, meaning: string, times: Counted[]][], errorsCut: number,
	 *   lead: number, wall: number, words: Record<string, string>}} Recorded
	 * @typedef {{source: string, isOfNode: number, level: number, isNew: number, words: string[]}} Kind
	 * @typedef {{at: number, kind: Kind, text: string}} Line
	 * @typedef {Recorded & {log: Line[]}} Data
	 * @typedef {{id: string, span: Span, bar: string, tab: string, q: string, source: string, order: string}} View
	 * @typedef {{count: number, draw: () => Node[]}} Tab
	 */
	const ROWS_AT_ONCE = 100, AFTER_ACTION = 10000, SHORTEST = 1000, STORY_LEAD = 2000, ADDRESS_WAIT = 300;
	/* A finding is about an outage if they share this much of their times. */
	const OUTAGE_SHARE = 0.9;
	/* Without a tab, an outage or a phase shows what happened and the picture, and any other time its logs. */
	const DEFAULTS = { bar: "", tab: "", q: "", source: "", order: "" };
	const russian = document.documentElement.lang === "ru";

	/* ---- elements and times ---- */

	/** @type {(root: ParentNode, what: string) => HTMLElement[]} */
	const all = (root, what) => Array.from(root.querySelectorAll(what));
	/** @type {(root: ParentNode, what: string) => HTMLElement} */
	const one = (root, what) => all(root, what)[0];
	/** @type {(from: EventTarget | null, what: string) => HTMLElement | null} */
	const around = (from, what) => (from instanceof Element ? from.closest(what) : null);

	/** @type {(tag: string, className: string, ...children: (Node | string)[]) => HTMLElement} */
	function make(tag, className, ...children) {
		const el = Object.assign(document.createElement(tag), { className });
		el.append(...children);
		return el;
	}

	/** @type {(at: number) => string} */
	const elapsed = (at) => (at < 0 ? "" : "+") + (at / 1000).toFixed(2).replace(".", russian ? "," : ".") + (russian ? " с" : " s");
	/** @type {(from: number, to: number) => string} */
	const range = (from, to) => [...new Set([elapsed(from), elapsed(to)])].join(" .. ");
	/** @type {(data: Data, at: number) => string} */
	const utc = (data, at) => new Date(data.wall + at).toISOString().slice(0, 23).replace("T", " ");
	/** @type {(data: Data, at: number) => HTMLElement} */
	const instant = (data, at) => Object.assign(make("span", "at", elapsed(at)), { title: utc(data, at) + " UTC" });
	/** @type {(view: View, from: number, to: number) => boolean} */
	const touches = (view, from, to) => from <= view.span[1] && to >= view.span[0];
	/** @type {(times: Counted[]) => number} */
	const sum = (times) => times.reduce((n, t) => n + t[2], 0);

	/** "3.1,7" in seconds. @type {(text: string | null | undefined) => Span | null} */
	function spanOf(text) {
		const [from, to] = (text || "").split(",").map((s) => Math.round(parseFloat(s) * 1000));
		return from <= to && from > -1e12 && to < 1e12 ? [from, to] : null;
	}

	/** It must have all words, and none of those with a "-" before them. @type {(view: View) => (text: string) => boolean} */
	function filterOf(view) {
		const words = view.q.toLowerCase().split(/\s+/).filter((w) => w && w !== "-");
		return (text) => words.every((w) => text.toLowerCase().includes(w.replace(/^-/, "")) !== w.startsWith("-"));
	}

	/** @type {<T, K>(items: T[], keyOf: (item: T) => K) => T[][]} */
	function grouped(items, keyOf) {
		const groups = new Map();
		for (const item of items) {
			const key = keyOf(item);
			if (!groups.has(key))
				groups.set(key, []);
			groups.get(key).push(item);
		}
		return [...groups.values()];
	}

	/** `box` with the first items, and a button for the next. @type {<T>(data: Data, box: HTMLElement, items: T[], draw: (item: T) => Node) => HTMLElement} */
	function paged(data, box, items, draw) {
		const more = make("button", "more");
		let shown = 0;
		const add = () => {
			box.append(...items.slice(shown, shown += ROWS_AT_ONCE).map(draw));
			more.textContent = `${data.words.more} (${items.length - shown})`;
			more.hidden = shown >= items.length;
		};
		more.addEventListener("click", add);
		add();
		return make("div", "", box, more);
	}

	/** A fold that is filled when it is opened. @type {(className: string, summary: (Node | string)[], fill: () => Node[]) => HTMLElement} */
	function fold(className, summary, fill) {
		const el = make("details", className, make("summary", "", ...summary));
		el.addEventListener("toggle", () => el.append(...fill()), { once: true });
		return el;
	}

	/** @type {(...titles: string[]) => HTMLElement} */
	const table = (...titles) => make("table", "", make("thead", "", make("tr", "", ...titles.map((t) => make("th", "", t)))));
	/** @type {(data: Data, view: View, otherwise: string) => HTMLElement} */
	const nothing = (data, view, otherwise) => make("p", "nothing", view.q ? data.words.unmatched : otherwise);

	/* ---- logs ---- */

	/** @type {(recorded: Recorded) => Data} */
	function unpacked(recorded) {
		const kinds = recorded.kinds.map(([source, isOfNode, level, isNew, pattern]) =>
			({ source, isOfNode, level, isNew, words: pattern.split(" ") }));
		const log = recorded.lines.sort((a, b) => a[0] - b[0] || a[1] - b[1]).map(([at, , k, difference]) => {
			/** @type {string[]} */
			const words = [];
			for (const word of difference.split(" "))
				if (/^~\d/.test(word))
					words.push(...kinds[k].words.slice(words.length, words.length + +word.slice(1)));
				else
					words.push(word.replace(/^~/, ""));
			return { at, kind: kinds[k], text: words.join(" ") };
		});
		return { ...recorded, log };
	}

	/** Lines of one kind as one row, without the log's own timestamp; it opens to all of them. @type {(data: Data, lines: Line[]) => Node} */
	function logRow(data, lines) {
		const { at, kind, text } = lines[0];
		const brief = text.split("\n")[0].replace(/^\[?\d{4}[-/]\d\d[-/]\d\d[T ][\d:.,]+(Z| UTC)?\]?\s+/, "");
		const head = [instant(data, at), make("b", "", kind.source), make("code", "", brief),
			make("span", "times", lines.length > 1 ? "×" + lines.length : "")];
		return fold("line level" + kind.level, head, () => [paged(data, make("div", "each"), lines,
			(l) => make("div", "", make("small", "", `${elapsed(l.at)} · ${utc(data, l.at).slice(11)} UTC`), make("code", "", l.text)))]);
	}

	/** @type {(data: Data, view: View, lines: Line[]) => Node[]} */
	function logRows(data, view, lines) {
		/** @type {(groups: Line[][]) => Node} */
		const rows = (groups) => paged(data, make("div", ""), groups, (g) => logRow(data, g));
		if (view.order)
			return [rows(lines.map((l) => [l]))];
		const groups = grouped(lines, (l) => l.kind).sort(([a], [b]) => b.kind.level - a.kind.level || a.kind.isOfNode - b.kind.isOfNode);
		const fresh = groups.filter(([l]) => l.kind.isNew), usual = groups.filter(([l]) => !l.kind.isNew);
		if (!fresh.length)
			return [rows(usual)];
		return [make("p", "part", data.words.fresh), rows(fresh), ...usual.length ? [make("p", "part", data.words.usual), rows(usual)] : []];
	}

	/** @type {(data: Data, view: View) => Tab} */
	function logs(data, view) {
		const takes = filterOf(view);
		const lines = data.log.filter((l) => touches(view, l.at, l.at) && (!view.source || l.kind.source === view.source) &&
			takes(l.kind.source + " " + l.text));
		const omitted = sum(data.omitted.filter(([from, to]) => touches(view, from, to)));
		return {
			count: lines.length,
			draw: () => [
				...data.unread.map((file) => make("p", "doubt", `${data.words.unread}: ${file}`)),
				...omitted ? [make("p", "doubt", `${data.words.omitted} ${omitted} · `, make("code", "", "kchaos logs"))] : [],
				...lines.length ? logRows(data, view, lines) : [nothing(data, view, omitted || view.source ? data.words.unmatched : data.words.empty)],
			],
		};
	}

	/* ---- leaders and ISR ---- */

	/** Of each partition its state at the start, and its changes. @type {(list: Leaders, view: View) => Step[][]} */
	function stepsWithin(list, view) {
		const [from, to] = view.span;
		return grouped(from > list.until ? [] : list.steps.filter((s) => s[0] <= to), (s) => s[1])
			.map((steps) => steps.filter((_, i) => i + 1 === steps.length || steps[i + 1][0] > from))
			.filter((steps) => steps.some((s) => s[4].length))
			.sort((a, b) => +(b.length > 1) - +(a.length > 1));
	}

	/** @type {(data: Data, ids: number[]) => string} */
	const nodeNames = (data, ids) => [...ids].sort((a, b) => a - b).map((id) => data.nodes.find((n) => n[0] === id)?.[1] ?? id).join(", ");

	/** @type {(data: Data, view: View, steps: Step[]) => Node} */
	const partitionRows = (data, view, steps) => make("tbody", "", ...steps.map(([at, name, leader, isr, replicas], i) => {
		const from = Math.max(at, view.span[0]), to = steps[i + 1]?.[0] ?? view.span[1];
		const doubts = data.doubts.filter((d) => d[0] < to && d[1] > from);
		const row = make("tr", doubts.length ? "stale" : "", make("td", "", make("b", "", i ? "" : name)),
			make("td", "", instant(data, from), doubts.length ? " ?" : ""),
			make("td", leader < 0 ? "bad" : i && steps[i - 1][2] !== leader ? "moved" : "",
				!replicas.length ? data.words.gone : leader < 0 ? data.words.none : nodeNames(data, [leader])),
			make("td", "", nodeNames(data, isr) || "–"), make("td", "bad", nodeNames(data, replicas.filter((id) => !isr.includes(id)))));
		row.title = doubts.map((d) => `${range(d[0], d[1])}: ${d[2]}`).join("\n");
		return row;
	}));

	/** @type {(data: Data, view: View) => Tab} */
	function leaders(data, view) {
		const takes = filterOf(view), w = data.words;
		const [own, internal] = [data.own, data.internal].map((list) => stepsWithin(list, view)
			.filter((steps) => takes(steps[0][1] + " " + nodeNames(data, steps.map((s) => s[2])))));
		/** @type {(list: Leaders, partitions: Step[][]) => Node[]} */
		const part = (list, partitions) => [
			...view.span[1] > list.until + 1 ? [make("p", "doubt", `${range(list.until, view.span[1])}: ${w.cut}`)] : [],
			...partitions.length ? [paged(data, table(w.partition, w.time, w.leader, "ISR", w.behind), partitions, (s) => partitionRows(data, view, s))]
				: view.span[0] > list.until ? [] : [nothing(data, view, w.unobserved)],
		];
		const doubts = grouped(data.doubts.filter((d) => d[0] < view.span[1] && d[1] > view.span[0]), (d) => d[2]);
		return {
			count: own.length,
			draw: () => [
				...doubts.map((same) => make("p", "doubt", `? ${same[0][2]}: ${same.map((d) => range(d[0], d[1])).join("; ")}`)),
				...part(data.own, own),
				...data.internal.steps.length ? [fold("others", [`${w.others} (${internal.length})`], () => part(data.internal, internal))] : [],
			],
		};
	}

	/* ---- the clients' errors ---- */

	/** @type {(data: Data, view: View) => Tab} */
	function errors(data, view) {
		const takes = filterOf(view), w = data.words;
		const found = data.errors.filter((e) => takes(e.slice(0, 4).join(" ")))
			.map(([client, request, name, meaning, times]) => ({ client, request, name, meaning, times: times.filter((t) => touches(view, t[0], t[1])) }))
			.filter((e) => e.times.length).sort((a, b) => sum(b.times) - sum(a.times));
		return {
			count: sum(found.flatMap((e) => e.times)),
			draw: () => [
				...data.errorsCut ? [make("p", "doubt", w.cut)] : [],
				!found.length ? nothing(data, view, w.empty) : paged(data, table(w.client, w.errors, w.time), found, (e) => make("tbody", "", make("tr", "",
					make("td", "", make("b", "", e.client), make("small", "", e.request)),
					make("td", "", make("code", "bad", e.name), " ", make("span", "times", "×" + sum(e.times)), make("small", "", e.meaning)),
					make("td", "at", range(e.times[0][0], Math.max(...e.times.map((t) => t[1]))))))),
			],
		};
	}

	/** @type {Record<string, (data: Data, view: View) => Tab>} */
	const TABS = { logs, leaders, errors };

	/* ---- views and their addresses: #r1-example-1&t=49.3,51&tab=errors&at=49.8&zoom=40,60 ---- */

	/** @type {(view: View) => string} */
	function addressOf({ id, span, ...rest }) {
		const set = Object.entries(rest).filter(([, value]) => value);
		return [`#${id}`, `t=${span[0] / 1000},${span[1] / 1000}`, ...set.length ? [new URLSearchParams(set)] : []].join("&");
	}

	/** null: it is no view of this run. @type {(run: HTMLElement, address: string) => View | null} */
	function viewAt(run, address) {
		const id = address.slice(1).split("&")[0], asked = new URLSearchParams(address);
		const target = id ? document.getElementById(id) : null, span = spanOf(asked.get("t")) || spanOf(target?.dataset.t);
		const [bar, tab, q, source, order] = Object.keys(DEFAULTS).map((key) => asked.get(key) || "");
		return span && run.contains(target) ? { id, span, bar, tab: Object.hasOwn(TABS, tab) ? tab : DEFAULTS.tab, q, source, order } : null;
	}

	/** @type {(bar: HTMLElement) => Span} */
	function spanOfBar(bar) {
		const [a, b] = ["--a", "--b"].map((key) => Math.round(+bar.style.getPropertyValue(key) * 1000));
		const example = bar.matches("a.harm") && spanOf(one(document, bar.getAttribute("href") || "").dataset.t);
		const margin = Math.max(0, Math.round((SHORTEST - (b - a)) / 2));
		if (example)
			return [Math.min(a, example[0]), Math.max(b, example[1])];
		return bar.matches(".flag") ? [a, a + AFTER_ACTION] : [a - margin, b + margin];
	}

	/** "shop group: stalled 12 s" @type {(bar: HTMLElement) => string} */
	function titleOfBar(bar) {
		const name = all(around(bar, ".lane") || bar, ".name > *").map((el) => el.textContent).join(" · ");
		return (name ? name + ": " : "") + bar.textContent;
	}

	/** Tab reaches each lane, and the arrow keys its bars. @type {(root: HTMLElement, bars: HTMLElement[]) => void} */
	function reachByKeys(root, bars) {
		for (const bar of bars.filter((b) => b.matches("span:not(summary *)"))) {
			bar.tabIndex = bar.previousElementSibling ? -1 : 0;
			bar.setAttribute("role", "link");
		}
		root.addEventListener("keydown", (ev) => {
			const bar = around(ev.target, ".bar");
			if (!bar || ev.altKey)
				return;
			const next = ev.key === "ArrowRight" ? bar.nextElementSibling : ev.key === "ArrowLeft" ? bar.previousElementSibling : null;
			if (next instanceof HTMLElement)
				next.focus({ preventScroll: true });
			else if (ev.key === "Enter")
				bar.click();
			else
				return;
			ev.preventDefault();
		});
	}

	/* ---- the panel ---- */

	/** A copy of a history or an outage; the times of its steps become buttons. @type {(source: HTMLElement | null) => Node[]} */
	function detailOf(source) {
		const clone = make("div", "", ...Array.from(source?.childNodes || [], (n) => n.cloneNode(true)));
		for (const time of all(clone, "[data-t]")) {
			const button = make("button", "", time.textContent || "");
			button.dataset.t = time.dataset.t;
			time.replaceWith(button);
		}
		return Array.from(clone.childNodes);
	}

	/** The lines of the story that begin in this time, or just before it. @type {(run: HTMLElement, data: Data, span: Span) => Node[]} */
	function storyOf(run, data, [from, to]) {
		const lines = all(run, "section > .story > li").filter((li) => {
			const at = parseFloat((one(li, "b").textContent || "").replace(",", ".")) * 1000;
			return at >= from - STORY_LEAD && at < to;
		});
		return lines.length ? [make("p", "what", data.words.story), make("ol", "story", ...lines.map((li) => li.cloneNode(true)))] : [];
	}

	/** The fixes of the findings that lead to this outage or time. @type {(run: HTMLElement, view: View) => Node[]} */
	function fixesOf(run, view) {
		const links = all(run, ".proof").filter((a) => a.getAttribute("href") === "#" + view.id &&
			(!view.id.endsWith("-timeline") || String(spanOf(a.dataset.t)) === String(view.span)));
		const items = new Set(links.flatMap((a) => all(around(a, "li") || run, around(a, "li") ? ".advice" : ".findings > ul > .advice")));
		return [...items].map((li) => make("p", "advice", ...Array.from(li.childNodes).filter((n) => !around(n, ".proof")).map((n) => n.cloneNode(true))));
	}

	/** The widest bar of the outage that a finding leads to. @type {(bars: HTMLElement[], view: View) => HTMLElement | undefined} */
	function barOfOutage(bars, view) {
		/** @type {(bar: HTMLElement) => number} */
		const shared = (bar) => Math.min(spanOfBar(bar)[1], view.span[1]) - Math.max(spanOfBar(bar)[0], view.span[0]);
		const isOwn = (/** @type {HTMLElement} */ bar) => (view.id.endsWith("-timeline")
			? bar.matches(".served .out") && shared(bar) >= OUTAGE_SHARE * Math.max(...[view.span, spanOfBar(bar)].map(([a, b]) => b - a))
			: bar.getAttribute("href") === "#" + view.id);
		return bars.filter((bar) => isOwn(bar) && shared(bar) > 0 && bar.offsetWidth).sort((a, b) => shared(b) - shared(a))[0];
	}

	/** @type {(slot: HTMLElement, data: Data, view: View, usualTab: string) => void} */
	function drawTabs(slot, data, view, usualTab) {
		const [from, to] = view.span, shown = view.tab || usualTab;
		slot.classList.toggle("folded", !shown);
		one(slot, ".pane").replaceChildren();
		one(slot, ".clock").replaceChildren(range(from, to), " ", make("small", "", `${utc(data, from)} .. ${utc(data, to).slice(11)} UTC`));
		one(slot, ".order").setAttribute("aria-pressed", String(Boolean(view.order)));
		all(slot, "select, .order").forEach((el) => { el.hidden = shown !== "logs"; });
		for (const button of all(slot, "[data-tab]")) {
			const name = button.dataset.tab || "", tab = TABS[name](data, view);
			button.setAttribute("aria-pressed", String(name === shown));
			one(button, "small").textContent = String(tab.count);
			if (name === shown)
				one(slot, ".pane").replaceChildren(...tab.draw());
		}
		one(slot, ".pane").scrollTop = 0;
	}

	/** The panel lies over the lower part of the window, unless that is low. @type {(root: HTMLElement, slot: HTMLElement, bar?: HTMLElement) => void} */
	function bringIntoSight(root, slot, bar) {
		if (getComputedStyle(slot).position !== "sticky") {
			slot.scrollIntoView();
			return;
		}
		const free = innerHeight - slot.offsetHeight, box = root.getBoundingClientRect();
		if (box.top > free / 2 || box.bottom < slot.offsetHeight + free / 2)
			root.scrollIntoView();
		const row = around(bar || null, ".lane")?.getBoundingClientRect();
		if (row)
			scrollBy(0, Math.max(row.bottom + 24 - free, Math.min(0, row.top - one(root, ".axis").offsetHeight)));
	}

	/** A page that came by plain HTTP has no clipboard API. If the older way fails too, the user copies. @type {(text: string, button: HTMLElement) => Promise<boolean>} */
	async function copy(text, button) {
		if (await navigator.clipboard?.writeText(text).then(() => true, () => false))
			return true;
		const field = Object.assign(document.createElement("input"), { value: text, readOnly: true, ariaLabel: button.textContent });
		button.after(field);
		field.focus();
		field.select();
		field.addEventListener("blur", () => field.remove());
		if (!document.execCommand("copy"))
			return false;
		button.focus();
		return true;
	}

	/** @type {(run: HTMLElement) => void} */
	function inspector(run) {
		const root = one(run, ".timeline"), slot = one(root, ".slot"), bars = all(root, ".bar"), home = run.id + "-timeline";
		const input = /** @type {HTMLInputElement} */ (one(slot, "input")), sources = /** @type {HTMLSelectElement} */ (one(slot, "select"));
		const linkText = one(root, ".link").textContent, whole = Number(root.dataset.span);
		const mark = one(root, ".lanes").appendChild(make("div", "chosen")).appendChild(make("i", "band off"));
		/** @type {Data} */
		let data;
		/** @type {View} */
		let view;
		/** @type {HTMLElement | null} */
		let opener = null;
		let usualTab = "logs";
		/** @type {HTMLElement | undefined} */
		let selected;

		/* The parts of the address that do not need the panel. */
		const place = { at: "", zoom: "" };
		let waiting = 0;

		/** @type {(what: string, detail: number | number[]) => void} */
		const tell = (what, detail) => void root.dispatchEvent(new CustomEvent(what, { detail }));
		/** @type {<T>(what: string, act: (detail: T) => void) => void} */
		const hear = (what, act) => root.addEventListener(what, (ev) => act(/** @type {CustomEvent} */ (ev).detail));

		function writeAddress() {
			clearTimeout(waiting);
			all(root, ".link").forEach((link) => { link.textContent = linkText; });
			history.replaceState(null, "", (slot.hidden ? "#" + home : addressOf(view)) + place.at + place.zoom);
		}

		/** Browsers limit how often the address may change. @type {(key: "at" | "zoom", seconds: number[]) => void} */
		function move(key, seconds) {
			const part = seconds.length ? `&${key}=${seconds.map((t) => +t.toFixed(3))}` : "";
			if (part === place[key])
				return;
			place[key] = part;
			clearTimeout(waiting);
			waiting = window.setTimeout(writeAddress, ADDRESS_WAIT);
		}

		function readAddress() {
			const address = location.hash, next = viewAt(run, address), asked = new URLSearchParams(address);
			const at = parseFloat(asked.get("at") || ""), zoom = spanOf(asked.get("zoom"));
			clearTimeout(waiting);
			show(next);
			if (!next && !asked.has("#" + home))
				return;
			tell("zoom", zoom ? zoom.map((t) => t / 1000) : [0, whole]);
			if (Number.isFinite(at))
				tell("pin", at);
			if (!next && asked.size > 1)
				one(run, ".stage").scrollIntoView();
		}

		function recorded() {
			if (!data) {
				data = unpacked(JSON.parse(one(run, ".recorded").textContent || ""));
				sources.append(...[...new Set(data.kinds.map((k) => k[0]))].sort().map((name) => new Option(name, name)));
			}
			return data;
		}

		/** @type {(to: Partial<View>) => void} */
		function change(to) {
			view = { ...view, ...to };
			view.span = [Math.max(view.span[0], -data.lead), Math.max(view.span[1], -data.lead)];
			mark.style.cssText = `--a:${view.span[0] / 1000};--b:${view.span[1] / 1000}`;
			drawTabs(slot, data, view, usualTab);
			if (to.span)
				tell("reveal", view.span.map((t) => t / 1000));
			writeAddress();
		}

		/** null closes the panel. @type {(next: View | null) => void} */
		function show(next) {
			all(root, ".bar[aria-current]").forEach((b) => b.removeAttribute("aria-current"));
			slot.hidden = !next;
			mark.classList.toggle("off", !next);
			if (!next)
				return;
			recorded();
			const source = around(document.getElementById(next.id), "details > [data-t]"), bar = bars[parseInt(next.bar)];
			const summary = source?.previousElementSibling?.textContent;
			const fixes = source?.matches(".example > *") ? [] : fixesOf(run, next), detail = detailOf(source);
			const isFinding = all(run, ".proof[data-t]").some((a) => String(spanOf(a.dataset.t)) === String(next.span));
			selected = bar || (source || isFinding ? barOfOutage(bars, next) : undefined);
			selected?.setAttribute("aria-current", "true");
			if (source)
				detail.splice(1, 0, ...fixes);
			else if (isFinding || bar?.matches(".out, .phase"))
				detail.push(...storyOf(run, data, next.span), ...fixes);
			usualTab = source?.matches(".evidence > *") || bar?.matches(".phase") || (!source && detail.length && selected?.matches(".out")) ? "" : "logs";
			one(slot, ".title").textContent = summary || (selected ? titleOfBar(selected) : data.words.span);
			one(slot, ".detail").replaceChildren(...detail);
			one(slot, ".detail").scrollTop = 0;
			input.value = next.q;
			sources.value = next.source;
			change(next);
			slot.focus({ preventScroll: true });
			bringIntoSight(root, slot, selected);
		}

		/** @type {(by: HTMLElement, next: View) => void} */
		function open(by, next) {
			opener = by;
			history.pushState(null, "", addressOf(next));
			show(next);
		}

		function close() {
			show(null);
			writeAddress();
			opener?.focus();
		}

		/* On the timeline, tab and filters stay as they are while the panel is open. An outage or a phase begins without a tab again. */
		const settings = () => (slot.hidden ? DEFAULTS : view);
		/** @type {Record<string, (el: HTMLElement) => void>} */
		const clicks = {
			".bar": (el) => open(el, { ...settings(), ...el.matches(".out, .phase") ? { tab: "" } : {},
				id: el.getAttribute("href")?.slice(1) || home, span: spanOfBar(el), bar: String(bars.indexOf(el)) }),
			".proof": (el) => {
				const next = viewAt(run, `${el.getAttribute("href")}&t=${el.dataset.t || ""}`);
				if (next)
					open(el, next);
			},
			"button[data-t]": (el) => {
				const span = spanOf(el.dataset.t) || view.span;
				tell("pin", (span[0] + span[1]) / 2000);
				change({ span });
			},
			"[data-tab]": (el) => {
				const wasFolded = slot.matches(".folded");
				change({ tab: el.dataset.tab === view.tab ? "" : el.dataset.tab });
				if (wasFolded)
					bringIntoSight(root, slot, selected);
			},
			".order": () => change({ order: view.order ? "" : "time" }),
			".wider": () => {
				const [from, to] = view.span, by = Math.min(Math.max(SHORTEST, Math.round((to - from) / 2)), 1e7);
				change({ span: [from - by, to + by] });
			},
			".link": async (el) => {
				writeAddress();
				if (await copy(location.href, el))
					el.textContent = recorded().words.copied;
			},
			".shut": close,
		};

		run.addEventListener("click", (ev) => {
			for (const [what, act] of Object.entries(clicks)) {
				const el = around(ev.target, what);
				if (el && !ev.ctrlKey && !ev.metaKey) {
					ev.preventDefault();
					act(el);
				}
			}
		});
		hear("moment", (/** @type {number} */ t) => move("at", [t]));
		hear("view", (/** @type {number[]} */ [from, span]) => move("zoom", span < whole ? [from, from + span] : []));
		hear("span", (seconds) => {
			const span = spanOf(String(seconds));
			if (span)
				open(one(root, ".axis .track"), { ...settings(), id: home, span, bar: "" });
		});
		root.addEventListener("keydown", (ev) => {
			if (ev.key === "Escape" && !slot.hidden && !(ev.target === input && input.value))
				close();
			if (ev.key === "/" && around(ev.target, ".slot") && ev.target !== input && !slot.matches(".folded")) {
				ev.preventDefault();
				input.focus();
			}
		});
		input.addEventListener("input", () => change({ q: input.value }));
		sources.addEventListener("change", () => change({ source: sources.value }));
		reachByKeys(root, bars);
		for (const event of ["hashchange", "load"])
			addEventListener(event, readAddress);
	}

	all(document, ".run").filter((run) => run.querySelector(".timeline")).forEach(inspector);
})();
