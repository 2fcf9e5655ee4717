/*
 * labels.js - fits the labels of the timeline's bars. A label without room is wrapped, or else gives way to a part of it that
 * is true by itself, or to nothing. The bar's title and the column of values always have all of it.
 */
"use strict";
(() => {
	/** In pixels from the left. @typedef {(bar: HTMLElement, key: string) => number} Place */
	const MARGIN = 7, LINE = 13, GROWING_LINES = 4;
	const ruler = /** @type {CanvasRenderingContext2D} */ (document.createElement("canvas").getContext("2d"));
	/** @type {Map<string, number>} */
	const widths = new Map();

	/** @type {(font: string, text: string) => number} */
	function widthOf(font, text) {
		if (!widths.has(font + text)) {
			ruler.font = font;
			widths.set(font + text, ruler.measureText(text).width);
		}
		return widths.get(font + text) || 0;
	}

	/** Infinity: a word is too long. @type {(font: string, text: string, room: number) => number} */
	function linesOf(font, text, room) {
		let lines = 0, left = 0;
		for (const word of text.split(" ")) {
			const width = widthOf(font, word);
			if (width > room)
				return Infinity;
			if (width > left) {
				lines++;
				left = room;
			}
			left -= width + widthOf(font, " ");
		}
		return lines;
	}

	/** From long to short: "longest outage 3.80 s" and "3.80 s", "kafka2" without its epoch, the number of a phase. @type {(bar: HTMLElement, text: string) => string[]} */
	function partsOf(bar, text) {
		const patterns = bar.matches(".phase") ? [/^\d\w*/] : bar.matches(".flag") ? [/^▼/]
			: bar.matches(".served a.bar") ? [/(?<=, ).*/, /(?<=\p{L}{4} )(?<!least |most |менее |более )\d[\d.,]* \p{L}+$/u] : [/^\p{L}[^:(]*(?=:| \()/u, /^\d+ \/ \d+/];
		return patterns.flatMap((pattern) => pattern.exec(text) || []);
	}

	/** @type {(bar: HTMLElement) => string} */
	function fontOf(bar) {
		const style = getComputedStyle(bar);
		return `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`;
	}

	/** Counts of damaged records are wider than their times, so each takes the first line that has room. @type {(bars: HTMLElement[], place: Place, width: number) => (() => void)[]} */
	function stacked(bars, place, width) {
		/** @type {number[]} */
		const ends = [];
		return bars.map((bar) => {
			const label = widthOf(fontOf(bar), bar.textContent || "") + 9, start = Math.min(place(bar, "--a"), width - label);
			const free = ends.findIndex((end) => end <= start), line = free < 0 ? ends.length : free;
			ends[line] = Math.max(start + label, place(bar, "--b"));
			return () => {
				bar.style.setProperty("--label", label + "px");
				bar.style.setProperty("--row", String(line + 1));
			};
		});
	}

	/** It measures, and returns what changes the bars, so that the page is laid out only once. @type {(track: HTMLElement, from: number, span: number) => (() => void)[]} */
	function fitted(track, from, span) {
		const bars = /** @type {HTMLElement[]} */ (Array.from(track.querySelectorAll(".bar:not(.off)"))), width = track.clientWidth;
		/** @type {Place} */
		const place = (bar, key) => Math.max(0, Math.min(1, (+bar.style.getPropertyValue(key) - from) / span)) * width;
		if (track.matches(".damage:not(summary > *) > *"))
			return stacked(bars, place, width);
		/* A later bar can lie over this one. */
		let limit = width;
		return bars.reverse().map((bar) => {
			const text = bar.textContent || "", font = fontOf(bar), left = place(bar, "--a"), right = place(bar, "--b");
			const room = (bar.matches(".flag") ? bar.offsetWidth : Math.min(limit, right) - left) - MARGIN;
			const most = bar.matches(".phase, .flag") ? GROWING_LINES : Math.floor(bar.clientHeight / LINE);
			const fits = widthOf(font, text) <= room, wraps = !fits && limit + 1 >= right &&
				(bar.matches(".untimed *") || linesOf(font, text, room) <= most);
			limit = left;
			return () => {
				bar.classList.toggle("wraps", wraps);
				bar.classList.toggle("mute", !fits && !wraps);
				bar.dataset.short = (!fits && !wraps && partsOf(bar, text).find((part) => widthOf(font, part) <= room)) || "";
			};
		});
	}

	for (const root of Array.from(document.querySelectorAll(".timeline"))) {
		/** @type {(from: number, span: number) => void} */
		const fit = (from, span) => /** @type {HTMLElement[]} */ (Array.from(root.querySelectorAll(".track")))
			.filter((track) => !track.closest("details:not([open]) > .members") && track.clientWidth)
			.flatMap((track) => fitted(track, from, span)).forEach((change) => change());
		root.addEventListener("view", (ev) => fit(.../** @type {[number, number]} */ (/** @type {CustomEvent} */ (ev).detail)));
		fit(0, Number(root.getAttribute("data-span")));
	}
})();
