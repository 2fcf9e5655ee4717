/* labels.mjs - measures the texts of a page. This function runs in the page, and returns those that are cut off or overlap. */
export function faultsOfLabels() {
	const SLACK = 1, faults = [], shown = [], range = document.createRange();
	const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
	const shared = (a, b) => ({ x: Math.min(a.right, b.right) - Math.max(a.left, b.left), y: Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) });
	/* Letters do not fill the height of their line. */
	const letters = ({ left, right, top, bottom, height }) => ({ left, right, top: top + height / 5, bottom: bottom - height / 5 });

	/* What can be scrolled to is not cut off. */
	function clipsOf(el) {
		const clips = [];
		for (; el; el = el.parentElement) {
			const overflow = getComputedStyle(el).overflowX;
			if (overflow === "auto")
				return clips;
			const { left, right, top, bottom } = el.getBoundingClientRect();
			if (overflow === "hidden")
				clips.push({ left, right, top: top + el.clientTop, bottom });
		}
		return [...clips, { left: 0, right: document.documentElement.clientWidth, top: -Infinity, bottom: Infinity }];
	}

	function measure(node) {
		const el = node.parentElement, text = node.data.trim(), bar = el.closest(".bar");
		range.selectNodeContents(node);
		const lines = Array.from(range.getClientRects(), letters), clips = clipsOf(el);
		/* The label of a bar without room lies wholly below it. */
		if (bar && lines.every((line) => line.top >= bar.getBoundingClientRect().bottom))
			return;
		if (lines.some((l) => clips.some((c) => shared(l, c).x < l.right - l.left - SLACK || shared(l, c).y < l.bottom - l.top - SLACK)))
			faults.push("cut off: " + text);
		if (lines.length > 1 && el.matches(".figures strong") && /^[\d.,]+ \S+ ± [\d.,]+ \S+$/.test(text))
			faults.push("wrapped: " + text);
		for (let next = bar?.nextElementSibling; next; next = next.nextElementSibling)
			if (lines.some((l) => Math.min(...Object.values(shared(l, next.getBoundingClientRect()))) > SLACK))
				faults.push("under another bar: " + text);
		shown.push(...lines.map((box) => ({ node, text, box })));
	}

	while (walker.nextNode()) {
		const el = walker.currentNode.parentElement;
		if (walker.currentNode.data.trim() && el.checkVisibility() && !el.closest(".skip, .unseen, title"))
			measure(walker.currentNode);
	}
	for (const bar of document.querySelectorAll(".bar.mute:not(.off)")) {
		const probe = Object.assign(document.createElement("span"), { textContent: bar.dataset.short });
		if (bar.dataset.short && bar.checkVisibility() && bar.appendChild(probe).offsetWidth + 4 > bar.offsetWidth + SLACK)
			faults.push("its short form is cut off: " + bar.title);
		probe.remove();
	}
	for (const bar of document.querySelectorAll(".harm.mute:not(summary *)"))
		faults.push("a count is blank: " + bar.title);
	for (const bar of document.querySelectorAll(".bar.wraps"))
		if (bar.scrollHeight > bar.clientHeight)
			faults.push("its lines are clipped: " + bar.title);
	shown.forEach((a, i) => shown.slice(0, i).forEach((b) => {
		const { x, y } = shared(a.box, b.box);
		if (a.node !== b.node && x > SLACK && y > SLACK)
			faults.push(`overlap: ${b.text} | ${a.text}`);
	}));
	if (document.documentElement.scrollWidth > innerWidth)
		faults.push("the page scrolls sideways");
	return faults;
}
