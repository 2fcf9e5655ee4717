/// <reference path="mongo_shell.d.ts" />
/* global db, cat, sleep, process, require, BinData, ObjectId, NumberLong, NumberDecimal */
/* The program of mongo.sh. Its arguments come on the standard input, because they have passwords. */
const [what, base, table, horizon, dumped, ...logins] =
	(typeof process == 'undefined' ? cat('/dev/stdin') : require('fs').readFileSync(0, 'utf8')).split('\n');

/**
 * The values of a document at any depth, or with `isNamed` also a line with their names before them.
 * @param {any} doc
 * @param {boolean} isNamed
 * @returns {string}
 */
function flatten(doc, isNamed) {
	const isOld = typeof process == 'undefined';
	/** @type {string[]} */
	const names = [], values = isNamed ? [] : [''];
	/** @type {(v: any) => string} */
	const clean = v => String(v).replace(/[^ -\uffff]/g, ' ');
	/** @type {(v: any) => string | null} */
	const textOf = v => {
		if (v._bsontype == 'Binary') return '0x' + v.toString('hex');
		if (isOld && v instanceof BinData) return '0x' + v.hex();
		const isScalar = typeof v != 'object' || ['ObjectId', 'ObjectID', 'Long', 'Decimal128'].includes(v._bsontype) ||
			(isOld && [ObjectId, NumberLong, NumberDecimal].some(type => v instanceof type));
		return isScalar ? clean(v) : null;
	};
	/** @type {(name: string, v: any) => void} */
	const add = (name, v) => {
		if (v === null || v === undefined) return;
		const text = textOf(v);
		if (text !== null) {
			names.push(clean(name));
			values.push(text);
			return;
		}
		for (const key of Object.keys(v)) {
			if (!isNamed && key.length > 11 && /[0-9]/.test(key)) add('', key);
			add(name ? name + '.' + key : key, v[key]);
		}
	};
	add('', doc);
	return (isNamed ? '\\C' + names.join('\t') + '\n>' : '') + values.join('\t');
}

/* mongosh makes all code asynchronous and slow, except what it compiles from a text. */
const rowsOf = Function('docs', 'isNamed', `const flatten = ${flatten.toString()}; return docs.map(doc => flatten(doc, isNamed)).join('\\n>');`);

/** @param {string} line */
function say(line) { print('>' + line); }

/** @type {(d: string, command: object) => any} */
function ask(d, command) {
	const r = db.getSiblingDB(d).runCommand(command);
	if (!r.ok) throw Error(r.errmsg);
	return r;
}

/** @type {(d: string, command: object) => any[]} */
function list(d, command) {
	let c = ask(d, command).cursor, all = c.firstBatch;
	while (Number(c.id) != 0) {
		c = ask(d, {getMore: c.id, collection: c.ns.slice(d.length + 1)}).cursor;
		all = all.concat(c.nextBatch);
	}
	return all;
}

function login() {
	for (let i = 0; i + 2 < logins.length; i += 3)
		try {
			if (logins[i + 1] && logins[i + 2] && db.getSiblingDB(logins[i]).auth(logins[i + 1], logins[i + 2])) return;
		} catch (e) { void e; }
}

/** @type {(c: any) => object} */
function newestFirst(c) { return c.type == 'timeseries' ? {[c.options.timeseries.timeField]: -1} : {$natural: -1}; }

/**
 * Can the newest document expire within the run? An empty collection may have lost them all.
 * @type {(d: string, c: any, field: string, seconds: number) => boolean}
 */
function expiresSoon(d, c, field, seconds) {
	const [doc] = list(d, {find: c.name, limit: 1, sort: newestFirst(c)});
	const time = field.split('.').reduce((v, key) => v && v[key], doc);
	const age = time && time.getTime ? (Date.now() - time.getTime()) / 1000 : 0;
	return seconds - age < Number(horizon);
}

/** @type {(d: string, c: any) => string} */
function why(d, c) {
	if (c.options.capped) return 'capped';
	for (const x of [c.options].concat(c.type == 'view' ? [] : list(d, {listIndexes: c.name})))
		if ('expireAfterSeconds' in x && expiresSoon(d, c, Object.keys(x.key || {})[0] || '', Number(x.expireAfterSeconds))) return 'expires';
	return '';
}

/** @type {(d: string, c: any) => any} */
function stats(d, c) {
	return list(d, {aggregate: c.name, pipeline: [{$collStats: {latencyStats: {}, storageStats: {}}}], cursor: {}})[0];
}

function rows() {
	for (const c of list(base, {listCollections: 1, filter: {name: table}})) {
		if (c.type != 'view' && stats(base, c).storageStats.size > 64 << 20) throw Error('the collection has more than 64 MiB');
		say('\\E' + why(base, c));
		say(rowsOf(list(base, {find: table}), false));
	}
}

/* If connections come and go, those of one moment do not show who writes. */
function hold() {
	const made = () => ask('admin', {serverStatus: 1}).connections.totalCreated, before = made();
	sleep(700);
	if (made() - before < 3)
		for (const op of ask('admin', {currentOp: 1, $all: true}).inprog)
			if (op.client && !op.client.startsWith('127.')) say(op.client.replace(/:[0-9]+$/, ''));
}

/** @type {string[][]} */
const emptied = [];

function passing() {
	/** @type {{had: number, hasShrunk: boolean}[]} */
	const seen = emptied.slice(0, 8).map(() => ({had: 0, hasShrunk: false}));
	for (const until = Date.now() + 1500; seen.length && Date.now() < until; sleep(2))
		for (let i = 0; i < seen.length; i++) {
			const docs = list(emptied[i][0], {find: emptied[i][1], limit: 50});
			seen[i] = {had: docs.length, hasShrunk: seen[i].hasShrunk || docs.length < seen[i].had};
			if (seen[i].hasShrunk && docs.length) say('\\T' + emptied[i].join('\t') + '\n>' + rowsOf(docs.slice(0, 5), false));
		}
}

/** @type {(d: string, c: any) => void} */
function dump(d, c) {
	if (why(d, c)) return;
	const isLarge = stats(d, c).storageStats.size >= Number(dumped);
	say((isLarge ? '\\L' : '\\T') + d + '\t' + c.name);
	if (!isLarge) say(rowsOf(list(d, {find: c.name}), true));
}

/** @type {(d: string, c: any) => void} */
function visit(d, c) {
	if (what == 'dump') return dump(d, c);
	if (what == 'all') return say('\\T' + d + '\t' + c.name + '\n>' + rowsOf(list(d, {find: c.name, limit: 1000, sort: newestFirst(c)}), false));
	const s = stats(d, c), n = Number(s.latencyStats.writes.ops) + Number((s.latencyStats.transactions || {ops: 0}).ops);
	if (what == 'passing' && n > 2 * s.storageStats.count && s.storageStats.count < 50 && !why(d, c)) emptied.push([d, c.name]);
	if (what == 'writes' && n) say([d, c.name, n + ' ' + s.storageStats.count, why(d, c)].join('\t'));
}

try {
	db.getMongo().setReadPref('primaryPreferred');
	login();
	if (what == 'rows') rows();
	else if (what == 'hold') hold();
	else if (!ask('admin', {isMaster: 1}).secondary)
		for (const d of ask('admin', {listDatabases: 1, nameOnly: true}).databases)
			if (!['admin', 'config', 'local'].includes(d.name))
				for (const c of list(d.name, {listCollections: 1}))
					if (c.type != 'view' && !c.name.startsWith('system.')) visit(d.name, c);
	passing();
	print('=done');
} catch (e) { print('!' + /** @type {Error} */ (e).message); }
