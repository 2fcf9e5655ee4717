/* store_script.c - the part of table_script.h for MongoDB and Redis. */
#include "arrival/table_script.h"

#include "base/strbuf.h"

/* `option NAME` prints what its value may be, by the container's command and the configuration files that this names. */
static const char store_head[] =
	"fail() { echo \"$1\" >&2; exit 1; }\n"
	"refused='the server does not run, or refuses the credentials in its environment'\n"
	"settings() {\n"
	" printf '%s\\n' \"$KCHAOS_COMMAND\" \"$REDIS_ARGS\" \"$REDIS_EXTRA_FLAGS\" \"$VALKEY_EXTRA_FLAGS\" | tr '\\n' ' '\n"
	" echo\n"
	" for word in $KCHAOS_COMMAND; do\n"
	"  case $word in *.conf) sed 's/^[[:blank:]]*/--/; s/\\r//' \"$word\"; echo ;; esac\n"
	" done\n"
	"}\n"
	"option() {\n"
	" printf '%s\\n' \"$KCHAOS_COMMAND\" | sed -n \"/^--$1\\$/{n;p;}\"\n"
	" settings | sed -n \"s/.*--$1[ =:] *//p\" | while IFS= read -r v; do\n"
	"  case $v in\n"
	"  \\\"*) v=${v#?}; v=${v%%\\\"*} ;;\n"
	"  \\'*) v=${v#?}; v=${v%%\\'*} ;;\n"
	"  '$(cat '*) ;;\n"
	"  *) v=${v%% *} ;;\n"
	"  esac\n"
	"  case $v in\n"
	"  '$(cat '*) v=${v#* }; v=$(cat \"${v%%\\)*}\") ;;\n"
	"  \\$*) v=${v#?}; v=${v#\\{}; v=$(printenv \"${v%%[!A-Za-z0-9_]*}\") ;;\n"
	"  esac\n"
	"  printf '%s\\n' \"$v\"\n"
	" done\n"
	"}\n"
	"port=$(option port 2>/dev/null | sed -n '/^[0-9][0-9]*$/{p;q;}')\n";

/* For mongosh and the older mongo. mongosh makes all code asynchronous and slow, except what is in a text. */
static const char mongo_row[] =
	"const row = Function('doc', `\n"
	" const out = [''];\n"
	" (function add(v) {\n"
	"  if (v === null || v === undefined) return;\n"
	"  const is_old = typeof process == 'undefined';\n"
	"  if (v._bsontype == 'Binary') out.push('0x' + v.toString('hex'));\n"
	"  else if (is_old && v instanceof BinData) out.push('0x' + v.hex());\n"
	"  else if (typeof v != 'object' || ['ObjectId', 'ObjectID', 'Long', 'Decimal128'].includes(v._bsontype) ||\n"
	"   (is_old && [ObjectId, NumberLong, NumberDecimal].some(type => v instanceof type)))\n"
	"   out.push(String(v).replace(/[^ -\\\\uffff]/g, ' '));\n"
	"  else for (const key of Object.keys(v)) { if (key.length > 11 && /[0-9]/.test(key)) add(key); add(v[key]); }\n"
	" })(doc);\n"
	" return out.join('\\\\t');`);\n";

/* If connections come and go, those of one moment do not show who writes. */
static const char mongo_program[] =
	"const [what, base, name, ...logins] =\n"
	" (typeof process == 'undefined' ? cat('/dev/stdin') : require('fs').readFileSync(0, 'utf8')).split('\\n');\n"
	"function ask(d, command) {\n"
	" const r = db.getSiblingDB(d).runCommand(command);\n"
	" if (!r.ok) throw Error(r.errmsg);\n"
	" return r;\n"
	"}\n"
	"function list(d, command) {\n"
	" let c = ask(d, command).cursor, all = c.firstBatch;\n"
	" while (Number(c.id) != 0) {\n"
	"  c = ask(d, {getMore: c.id, collection: c.ns.slice(d.length + 1)}).cursor;\n"
	"  all = all.concat(c.nextBatch);\n"
	" }\n"
	" return all;\n"
	"}\n"
	"function login() {\n"
	" for (let i = 0; i + 2 < logins.length; i += 3)\n"
	"  try { if (logins[i + 1] && logins[i + 2] && db.getSiblingDB(logins[i]).auth(logins[i + 1], logins[i + 2])) return; } catch (e) {}\n"
	"}\n"
	"function why(d, c) {\n"
	" if (c.options.capped) return 'capped';\n"
	" for (const x of [c.options].concat(c.type == 'view' ? [] : list(d, {listIndexes: c.name})))\n"
	"  if ('expireAfterSeconds' in x) return 'expires';\n"
	" return '';\n"
	"}\n"
	"function say(line) { print('>' + line); }\n"
	"function show(d, find) { say(list(d, find).map(row).join('\\n>')); }\n"
	"function stats(d, c) {\n"
	" return list(d, {aggregate: c.name, pipeline: [{$collStats: {latencyStats: {}, storageStats: {}}}], cursor: {}})[0];\n"
	"}\n"
	"function rows() {\n"
	" for (const c of list(base, {listCollections: 1, filter: {name}})) {\n"
	"  if (c.type != 'view' && stats(base, c).storageStats.size > 64 << 20) throw Error('the collection has more than 64 MiB');\n"
	"  say('\\\\E' + why(base, c));\n"
	"  show(base, {find: name});\n"
	" }\n"
	"}\n"
	"function hold() {\n"
	" const made = () => ask('admin', {serverStatus: 1}).connections.totalCreated, before = made();\n"
	" sleep(700);\n"
	" if (made() - before < 3)\n"
	"  for (const op of ask('admin', {currentOp: 1, $all: true}).inprog)\n"
	"   if (op.client && !op.client.startsWith('127.')) say(op.client.replace(/:[0-9]+$/, ''));\n"
	"}\n"
	"const emptied = [];\n"
	"function passing() {\n"
	" const had = [], shrunk = [];\n"
	" for (const until = Date.now() + 1500; emptied.length && Date.now() < until; sleep(2))\n"
	"  for (let i = 0; i < Math.min(emptied.length, 8); i++) {\n"
	"   const docs = list(emptied[i][0], {find: emptied[i][1], limit: 50});\n"
	"   shrunk[i] = shrunk[i] || docs.length < had[i];\n"
	"   had[i] = docs.length;\n"
	"   if (shrunk[i] && had[i]) say(['\\\\T' + emptied[i].join('\\t')].concat(docs.slice(0, 5).map(row)).join('\\n>'));\n"
	"  }\n"
	"}\n"
	"function visit(d, c) {\n"
	" if (what == 'all') {\n"
	"  say('\\\\T' + d + '\\t' + c.name);\n"
	"  return show(d, {find: c.name, limit: 1000, sort: c.type == 'timeseries' ? {[c.options.timeseries.timeField]: -1} : {$natural: -1}});\n"
	" }\n"
	" const s = stats(d, c), n = Number(s.latencyStats.writes.ops) + Number((s.latencyStats.transactions || {ops: 0}).ops);\n"
	" if (what == 'passing') return n > 2 * s.storageStats.count && s.storageStats.count < 50 && !why(d, c) && emptied.push([d, c.name]);\n"
	" if (n) say([d, c.name, n + ' ' + s.storageStats.count, why(d, c)].join('\\t'));\n"
	"}\n"
	"try {\n"
	" db.getMongo().setReadPref('primaryPreferred');\n"
	" login();\n"
	" if (what == 'rows') rows();\n"
	" else if (what == 'hold') hold();\n"
	" else if (!ask('admin', {isMaster: 1}).secondary)\n"
	"  for (const d of ask('admin', {listDatabases: 1, nameOnly: true}).databases)\n"
	"   if (!['admin', 'config', 'local'].includes(d.name))\n"
	"    for (const c of list(d.name, {listCollections: 1}))\n"
	"     if (c.type != 'view' && !c.name.startsWith('system.')) visit(d.name, c);\n"
	" passing();\n"
	" print('=done');\n"
	"} catch (e) { print('!' + e.message); }\n";

/* A home of its own keeps mongosh from leaving logs and sending telemetry. */
static const char mongo_call[] =
	"HOME=$(mktemp -d) || HOME=$(mktemp -d -p /dev/shm) || exit\n"
	"export HOME\n"
	"trap 'rm -rf \"$HOME\"' EXIT\n"
	"trap 'exit 143' TERM PIPE\n"
	"mkdir -p \"$HOME/.mongodb/mongosh\"\n"
	"echo '{\"enableTelemetry\": false, \"disableLogging\": true, \"updateURL\": \"\", \"snippetIndexSourceURLs\": \"\"}' >\"$HOME/.mongodb/mongosh/config\"\n"
	"usual=${MONGO_INITDB_DATABASE:-${MONGODB_INITDB_DATABASE:-${MONGODB_DATABASE:-test}}}\n"
	"said=$(printf '%s\\n' \"$1\" \"${2:-$usual}\" \"$3\" \\\n"
	" admin \"$(value MONGO_INITDB_ROOT_USERNAME)\" \"$(value MONGO_INITDB_ROOT_PASSWORD)\" \\\n"
	" admin \"$(value MONGODB_INITDB_ROOT_USERNAME)\" \"$(value MONGODB_INITDB_ROOT_PASSWORD)\" \\\n"
	" admin \"${MONGODB_ROOT_USER:-root}\" \"$(value MONGODB_ROOT_PASSWORD)\" \\\n"
	" \"$usual\" \"$(value MONGODB_USERNAME)\" \"$(value MONGODB_PASSWORD)\" |\n"
	" \"$client\" --quiet --norc --host 127.0.0.1 --port \"${port:-${MONGODB_PORT_NUMBER:-27017}}\" --eval \"$program\" 2>/dev/null)\n";

/* Redis counts commands only for the whole server, so a removal tells against all keys of its type. */
static const char redis_rows[] =
	"local what, base, name = ARGV[1], ARGV[2], ARGV[3]\n"
	"local call, out, room = redis.call, {}, 200000\n"
	"local info = call('info', 'all')\n"
	"local kinds = {\n"
	" string = {read = {'get'}, removes = 'getdel'},\n"
	" hash = {read = {'hgetall'}, size = 'hlen', removes = 'hdel hgetdel', expires = 'hexpire hpexpire hexpireat hpexpireat hsetex hgetex'},\n"
	" list = {read = {'lrange', 0, -1}, size = 'llen', removes = 'ltrim lrem lpop rpop blpop brpop lmpop blmpop lmove blmove rpoplpush brpoplpush'},\n"
	" set = {read = {'smembers'}, size = 'scard', removes = 'srem spop smove'},\n"
	" zset = {read = {'zrange', 0, -1}, size = 'zcard',\n"
	"  removes = 'zrem zremrangebyrank zremrangebyscore zremrangebylex zpopmin zpopmax bzpopmin bzpopmax zmpop bzmpop'},\n"
	" stream = {read = {'xrange', '-', '+'}, size = 'xlen', removes = 'xtrim xdel xdelex xackdel'},\n"
	" ['ReJSON-RL'] = {read = {'json.get'}, removes = 'json.del json.forget json.arrpop json.arrtrim'}}\n"
	"local function calls(commands)\n"
	" local n = 0\n"
	" for c in (commands or ''):gmatch('%S+') do n = n + (info:lower():match('cmdstat_' .. c .. ':calls=(%d+)') or 0) end\n"
	" return n\n"
	"end\n"
	"local deleted, evicts = calls('del unlink rename renamenx'), info:find('maxmemory_policy:allkeys')\n"
	"local gone = deleted + info:match('expired_keys:(%d+)')\n"
	"for _, k in pairs(kinds) do\n"
	" k.why = calls(k.expires) > 0 and 'expires' or calls(k.removes) > 0 and 'removes'\n"
	" gone = gone + calls(k.removes)\n"
	"end\n"
	"local function spend(n)\n"
	" room = room - n\n"
	" if room < 0 then error('it has too much data to be read at once', 0) end\n"
	"end\n"
	"local function text(v)\n"
	" if type(v) == 'table' then\n"
	"  for i = 1, #v do v[i] = text(v[i]) end\n"
	"  return table.concat(v, '\\t')\n"
	" end\n"
	" spend(#v / 64)\n"
	" if #v == 16 and v:find('[^ -~]') then return '0x' .. v:gsub('.', function(c) return ('%02x'):format(c:byte()) end) end\n"
	" return (v:gsub('[%z\\1-\\31]', ' '))\n"
	"end\n"
	"local function why(key, t)\n"
	" if call('pttl', key) >= 0 then return 'expires' end\n"
	" if evicts then return 'evicts' end\n"
	" if t == 'stream' then\n"
	"  local x, s = call('xinfo', 'stream', key), {}\n"
	"  for i = 1, #x, 2 do s[x[i]] = x[i + 1] end\n"
	"  if s['entries-added'] ~= s.length then return 'removes' end\n"
	" end\n"
	" return kinds[t] and kinds[t].why\n"
	"end\n"
	"local function add(family, key)\n"
	" local t = call('type', key).ok\n"
	" local k = kinds[t]\n"
	" if k and k.size then spend(call(k.size, key)) end\n"
	" local v = k and call(k.read[1], key, unpack(k.read, 2)) or ''\n"
	" for _, x in ipairs(k and k.size and t ~= 'hash' and v or {v}) do family[#family + 1] = '>\\t ' .. text(key) .. '\\t' .. text(x) end\n"
	" family.why = family.why or why(key, t)\n"
	"end\n";

/* One script sees one moment. `room` limits how long the server does nothing else. Names of families are recorded, so they
 * lack what may be a token or a person. */
static const char redis_program[] =
	"local function is_word(s) return #s <= 24 and s:find('^[%a_./-]+$') and not s:find('%l%u.*%l%u.*%l%u') end\n"
	"local function general(part)\n"
	" if is_word(part) then return part end\n"
	" local word = not part:find('@') and part:match('^%a[%a_./-]*[_./-]') or ''\n"
	" return (is_word(word) and word:find('[g-zG-Z]') and word or '') .. '*'\n"
	"end\n"
	"local function family_of(key)\n"
	" local t, f = call('type', key).ok, key:gsub('[^:]+', general)\n"
	" return (t == 'string' or t == 'hash') and f:gsub(':[^:]+$', ':*') or f\n"
	"end\n"
	"local function families(d)\n"
	" local all, seen, cursor = {}, {}, '0'\n"
	" local pattern = '^' .. name:gsub('%p', function(c) return c == '*' and '[^:]*' or '%' .. c end) .. '$'\n"
	" call('select', d)\n"
	" spend(2 * call('dbsize'))\n"
	" repeat\n"
	"  local page = call('scan', cursor, 'count', 1000)\n"
	"  cursor = page[1]\n"
	"  for _, key in ipairs(page[2]) do\n"
	"   if not seen[key] and (what ~= 'rows' or key:find(pattern)) then\n"
	"    local f = what == 'rows' and name or family_of(key)\n"
	"    seen[key], all[f] = true, all[f] or {}\n"
	"    add(all[f], key)\n"
	"   end\n"
	"  end\n"
	" until cursor == '0'\n"
	" return all\n"
	"end\n"
	"local function show(d)\n"
	" for f, rows in pairs(families(d)) do\n"
	"  rows.why = rows.why or deleted > 0 and (what == 'rows' and 'deletes' or 'removes')\n"
	"  if rows.why then gone = 0 end\n"
	"  if what == 'writes' then\n"
	"   table.sort(rows)\n"
	"   out[#out + 1] = '>' .. table.concat({d, f, redis.sha1hex(table.concat(rows)), rows.why or ''}, '\\t')\n"
	"  else\n"
	"   out[#out + 1] = what == 'all' and '>\\\\T' .. d .. '\\t' .. f or '>\\\\E' .. (rows.why or '')\n"
	"   out[#out + 1] = table.concat(rows, '\\n')\n"
	"  end\n"
	" end\n"
	"end\n"
	"local is_done, e = pcall(function()\n"
	" if info:find('cluster_enabled:1') then error('a Redis Cluster is not searched', 0) end\n"
	" if what == 'rows' then\n"
	"  show(base)\n"
	"  if #out == 0 and (gone > 0 or evicts) then out[1] = '>\\\\Eremoves' end\n"
	"  return\n"
	" end\n"
	" if info:find('role:slave') then return end\n"
	" for d in info:gmatch('\\ndb(%d+):keys') do show(d) end\n"
	" if what == 'writes' and gone > 0 then out[#out + 1] = '>0\\t*\\t' .. gone .. '\\tremoves' end\n"
	"end)\n"
	"out[#out + 1] = is_done and '=done' or '!' .. (e.err or e)\n"
	"return out\n";

static const char redis_call[] =
	"[ \"$1\" != passing ] || exit 0\n"
	"ask() { \"$client\" --raw -h 127.0.0.1 -p \"${port:-${REDIS_PORT_NUMBER:-${VALKEY_PORT_NUMBER:-6379}}}\" \"$@\" 2>/dev/null </dev/null; }\n"
	"password() {\n"
	" { option requirepass; value REDIS_PASSWORD; echo; value VALKEY_PASSWORD; echo; } 2>/dev/null | while IFS= read -r p; do\n"
	"  if [ -n \"$p\" ] && [ \"$(export REDISCLI_AUTH=\"$p\"; ask ping)\" = PONG ]; then printf %s \"$p\"; break; fi\n"
	" done\n"
	"}\n"
	"made() { ask info stats | sed -n 's/^total_connections_received:\\([0-9]*\\).*/\\1/p'; }\n"
	"[ \"$(ask ping)\" = PONG ] || export REDISCLI_AUTH=\"$(password)\"\n"
	"[ \"$(ask ping)\" = PONG ] || fail \"$refused\"\n"
	"refused='the server does not run scripts'\n"
	"if [ \"$1\" = hold ]; then\n"
	" before=$(made)\n"
	" sleep 0.7\n"
	" said=$([ $(($(made) - before)) -gt 3 ] || ask client list | sed -n '/ addr=127\\./d; s/.* addr=\\([^ ]*\\):[0-9]* .*/>\\1/p'; echo =done)\n"
	"else\n"
	" [ \"$(ask eval_ro 'return 1' 0)\" = 1 ] && run=eval_ro || run=eval\n"
	" said=$(ask $run \"$program\" 0 \"$1\" \"${2:-0}\" \"$3\")\n"
	"fi\n";

/* Both clients mix results with remarks, and may exit with 0 after an error. So each line has a mark. */
static const char store_end[] =
	"lines() { printf '%s\\n' \"$said\" | LC_ALL=C sed -n \"s/^$1\\\\(.\\\\)/\\\\1/p\"; }\n"
	"[ \"$(lines =)\" = done ] || { why=$(lines !); fail \"${why:-$refused}\"; }\n"
	"lines '>'\n"
	"exit\n";

static void store_add_quoted(struct strbuf *out, const char *text)
{
	for (; *text; text++)
		if (*text == '\'')
			strbuf_addstr(out, "'\\''");
		else
			strbuf_addch(out, *text);
}

char *store_script(void)
{
	static const struct {
		const char *clients[2], *program[2], *call;
	} stores[] = {
		{{"mongosh", "mongo"}, {mongo_row, mongo_program}, mongo_call},
		{{"redis-cli", "valkey-cli"}, {redis_rows, redis_program}, redis_call}};
	struct strbuf out = STRBUF_INIT;

	strbuf_addf(&out, "%s[ \"$1\" != hold ] || printf '%%s\\n' '%s'\n", store_head,
		    NO_LOCK_MARK);
	for (size_t i = 0; i < ARRAY_LEN(stores); i++) {
		strbuf_addf(
			&out,
			"if client=$(command -v %s || command -v %s); then\nprogram='",
			stores[i].clients[0], stores[i].clients[1]);
		store_add_quoted(&out, stores[i].program[0]);
		store_add_quoted(&out, stores[i].program[1]);
		strbuf_addf(&out, "'\n%s%sfi\n", stores[i].call, store_end);
	}
	strbuf_addstr(
		&out,
		"fail 'kchaos searches only PostgreSQL, MySQL, MariaDB, MongoDB and Redis'\n");
	return strbuf_detach(&out);
}
