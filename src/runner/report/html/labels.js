/*
 * labels.js - fits the labels of the timeline's bars. A label without room is wrapped, or else gives way to a part of it that
 * is true by itself, or to nothing. The bar's title and the column of values always have all of it.
 */
"use strict";
(() => {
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

	/** It measures, and returns what changes the bars, so that the page is laid out only once. @type {(track: HTMLElement, from: number, span: number) => (() => void)[]} */
	function fitted(track, from, span) {
		const bars = /** @type {HTMLElement[]} */ (Array.from(track.querySelectorAll(".bar:not(.off)"))), width = track.clientWidth;
		/** @type {(bar: HTMLElement, key: string) => number} */
		const place = (bar, key) => Math.max(0, Math.min(1, (+bar.style.getPropertyValue(key) - from) / span)) * width;
		/* A later bar can lie over this one. Counts of damaged records are wider than their bars, and keep left of the next. */
		let limit = width;
		return bars.reverse().map((bar) => {
			const text = bar.textContent || "", style = getComputedStyle(bar), font = `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`;
			const whole = widthOf(font, text), isHarm = bar.matches(".harm"), left = place(bar, "--a");
			const start = isHarm ? Math.min(left, width - whole - 9) : left, right = place(bar, "--b");
			const room = (bar.matches(".flag") ? bar.offsetWidth : Math.min(limit, isHarm ? width : right) - start) - MARGIN;
			const most = bar.matches(".phase, .flag") ? GROWING_LINES : Math.floor(bar.offsetHeight / LINE);
			const fits = whole <= room, wraps = !fits && !isHarm && limit + 1 >= right && linesOf(font, text, room) <= most;
			limit = fits ? start : left;
			return () => {
				bar.classList.toggle("wraps", wraps);
				bar.classList.toggle("mute", !fits && !wraps);
				bar.dataset.short = (!fits && !wraps && partsOf(bar, text).find((part) => widthOf(font, part) <= room)) || "";
				if (isHarm)
					bar.style.setProperty("--label", whole + 9 + "px");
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
