/*
 * player.js - the cluster's picture follows the selected time, and plays the run. player.c writes its frames.
 * The timeline tells "point" while the pointer is on it, "pin" for a click or a key, and "reveal" for a selected span.
 * The player tells "moment", which a link restores.
 */
"use strict";
(() => {
	/** Times are seconds. @typedef {{at: number, badness: number, lines: string[]}} Frame */
	const PLAY_SECONDS = 20, STEP_MS = 1000;
	const russian = document.documentElement.lang === "ru";
	const calm = matchMedia("(prefers-reduced-motion: reduce)");

	/** @type {(root: ParentNode, what: string) => HTMLElement} */
	const one = (root, what) => /** @type {HTMLElement} */ (root.querySelector(what));
	/** @type {(t: number) => string} */
	const elapsed = (t) => "+" + (russian ? t.toFixed(2).replace(".", ",") + " с" : t.toFixed(2) + " s");

	/** @type {(json: string) => Frame[]} */
	function framesOf(json) {
		/** @type {[number, number, ...(string | 0)[]][]} */
		const packed = JSON.parse(json);
		/** @type {string[]} */
		let lines = [];
		return packed.map(([at, badness, ...own]) => {
			lines = own.map((line, i) => (line === 0 ? lines[i] : line));
			return { at, badness, lines };
		});
	}

	/** The time of the worst frame within a span, and of equal ones the longest. @type {(frames: Frame[], from: number, to: number) => number} */
	function worstWithin(frames, from, to) {
		const parts = frames.map(({ at, badness }, i) => ({ badness, from: Math.max(at, from), to: Math.min(frames[i + 1]?.at ?? to, to) }));
		return parts.filter((p) => p.to > p.from).sort((a, b) => b.badness - a.badness || b.to - b.from - (a.to - a.from))[0]?.from ?? from;
	}

	/** @type {(figure: HTMLElement, timeline: HTMLElement) => void} */
	function player(figure, timeline) {
		const frames = framesOf(one(figure, "script").textContent || "");
		const drawing = one(figure, ".drawing"), button = one(figure, "button"), mark = one(timeline, ".playhead i");
		const slider = /** @type {HTMLInputElement} */ (one(figure, "input")), end = +slider.max;
		let pinned = +slider.defaultValue, isUntouched = true, isPinnedByHand = false, playing = 0;
		/** @type {Frame | undefined} */
		let drawn;

		/** @type {(t: number) => void} */
		function draw(t) {
			const frame = frames.filter((f) => f.at <= t).at(-1) || frames[0];
			for (const place of frame === drawn ? [] : [drawing, one(timeline, ".scene")])
				place.replaceChildren(new DOMParser().parseFromString(frame.lines.join("\n"), "image/svg+xml").documentElement);
			drawn = frame;
			const says = one(drawing, "title").textContent;
			one(figure, ".says").textContent = says;
			one(figure, ".player span").textContent = elapsed(t);
			slider.value = String(t);
			slider.setAttribute("aria-valuetext", `${elapsed(t)}: ${says}`);
			mark.style.setProperty("--a", String(t));
		}

		/** @type {(t: number) => void} */
		function hold(t) {
			draw(pinned = Math.max(0, Math.min(t, end)));
			timeline.dispatchEvent(new CustomEvent("moment", { detail: pinned }));
		}

		function save() {
			const style = `<style>${one(document, "#picture-style").textContent}</style>`;
			const svg = new Blob([drawn?.lines.join("\n").replace("</svg>", style + "</svg>") || ""], { type: "image/svg+xml" });
			Object.assign(document.createElement("a"), { href: URL.createObjectURL(svg), download: `cluster-${pinned.toFixed(2)}s.svg` }).click();
		}

		function pause() {
			cancelAnimationFrame(playing);
			playing = 0;
			button.textContent = button.dataset.play || "";
		}

		/** @type {(t: number) => void} */
		function pin(t) {
			pause();
			isUntouched = isPinnedByHand = false;
			hold(t);
		}

		const next = () => frames.find((f) => f.at > pinned)?.at ?? end;
		const previous = () => frames.filter((f) => f.at < pinned).at(-1)?.at ?? 0;

		/* With reduced motion nothing glides: it shows one frame after the other. */
		function play() {
			let last = performance.now();
			const advance = () => {
				const now = performance.now();
				if (!calm.matches || now - last >= STEP_MS) {
					hold(calm.matches ? next() : pinned + Math.min(now - last, STEP_MS) / 1000 * Math.max(1, end / PLAY_SECONDS));
					last = now;
				}
				playing = requestAnimationFrame(advance);
				if (pinned >= end)
					pause();
			};
			pin(isUntouched || pinned >= end ? 0 : pinned);
			button.textContent = button.dataset.pause || "";
			playing = requestAnimationFrame(advance);
		}

		/** @type {<T>(what: string, act: (detail: T) => void) => void} */
		const hear = (what, act) => timeline.addEventListener(what, (ev) => act(/** @type {CustomEvent} */ (ev).detail));

		hear("point", (/** @type {number | null} */ t) => playing || draw(t ?? pinned));
		hear("pin", (/** @type {number} */ t) => {
			pin(t);
			isPinnedByHand = true;
		});
		/* A click on a bar means the time that was clicked. */
		hear("reveal", (/** @type {number[]} */ [from, to]) =>
			pin(isPinnedByHand && from <= pinned && pinned <= to ? pinned : worstWithin(frames, from, to)));
		button.addEventListener("click", () => (playing ? pause() : play()));
		one(figure, ".save").addEventListener("click", save);
		slider.addEventListener("input", () => pin(+slider.value));
		slider.addEventListener("keydown", (ev) => {
			const to = { ArrowRight: next, ArrowUp: next, ArrowLeft: previous, ArrowDown: previous }[ev.key];
			if (!to || ev.altKey)
				return;
			ev.preventDefault();
			pin(to());
		});
		pause();
		draw(pinned);
		one(figure, ".player").hidden = false;
	}

	for (const run of Array.from(document.querySelectorAll(".run")))
		if (run.querySelector(".picture"))
			player(one(run, ".picture"), one(run, ".timeline"));
})();
