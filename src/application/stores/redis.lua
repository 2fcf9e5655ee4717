-- luacheck: std lua51, read globals redis ARGV, max line length 160
-- The program of redis.sh. One script sees one moment. `room` limits how long the server does nothing else.
local what, base, name, horizon_ms = ARGV[1], ARGV[2], ARGV[3], 1000 * ARGV[4]
local call, out, room = redis.call, {}, 200000
local info = call('info', 'all')

-- Redis counts commands only for the whole server, so a removal tells against all keys of its type.
local kinds = {
	string = {read = {'get'}, removes = 'getdel'},
	hash = {read = {'hgetall'}, size = 'hlen', removes = 'hdel hgetdel', expires = 'hexpire hpexpire hexpireat hpexpireat hsetex hgetex'},
	list = {read = {'lrange', 0, -1}, size = 'llen', removes = 'ltrim lrem lpop rpop blpop brpop lmpop blmpop lmove blmove rpoplpush brpoplpush lmovem blmovem'},
	set = {read = {'smembers'}, size = 'scard', removes = 'srem spop smove', expires = 'sexpire spexpire sexpireat spexpireat saddex'},
	zset = {read = {'zrange', 0, -1, what == 'dump' and 'withscores' or nil}, size = 'zcard',
		removes = 'zrem zremrangebyrank zremrangebyscore zremrangebylex zpopmin zpopmax bzpopmin bzpopmax zmpop bzmpop zmove'},
	stream = {read = {'xrange', '-', '+'}, size = 'xlen', removes = 'xtrim xdel xdelex xackdel'},
	['ReJSON-RL'] = {read = {'json.get'}, removes = 'json.del json.forget json.arrpop json.arrtrim'},
}

local function calls(commands)
	local n = 0
	for c in (commands or ''):gmatch('%S+') do n = n + (info:lower():match('cmdstat_' .. c .. ':calls=(%d+)') or 0) end
	return n
end

local deleted, evicts = calls('del delex delifeq unlink rename renamenx'), info:find('evicted_keys:[1-9]')
local gone = deleted + info:match('expired_keys:(%d+)')
for _, k in pairs(kinds) do
	k.why = calls(k.expires) > 0 and 'expires' or calls(k.removes) > 0 and 'removes'
	gone = gone + calls(k.removes)
end

local function spend(n)
	room = room - n
	if room < 0 then error('it has too much data to be read at once', 0) end
end

local function text(v)
	if type(v) == 'table' then
		for i = 1, #v do v[i] = text(v[i]) end
		return table.concat(v, what == 'dump' and ' ' or '\t')
	end
	spend(#v / 64)
	if #v == 16 and v:find('[^ -~]') then return '0x' .. v:gsub('.', function(c) return ('%02x'):format(c:byte()) end) end
	return (v:gsub('[%z\1-\31]', ' '))
end

-- ---- families of keys; their names are recorded, so they lack what may be a token or a person ----

local function is_word(s) return #s <= 24 and s:find('^[%a_./-]+$') and not s:find('%l%u.*%l%u.*%l%u') end

local function general(part)
	if is_word(part) then return part end
	local word = not part:find('@') and part:match('^%a[%a_./-]*[_./-]') or ''
	return (is_word(word) and word:find('[g-zG-Z]') and word or '') .. '*'
end

local function family_of(key, t)
	local f = key:gsub('[^:]+', general)
	return (t == 'string' or t == 'hash') and f:gsub(':[^:]+$', ':*') or f
end

-- ---- rows ----

local function why(key, t)
	local ttl_ms = call('pttl', key)
	if ttl_ms >= 0 and ttl_ms < horizon_ms then return 'expires' end
	if evicts then return 'evicts' end
	if t == 'stream' then
		local x, s = call('xinfo', 'stream', key), {}
		for i = 1, #x, 2 do s[x[i]] = x[i + 1] end
		if s['entries-added'] ~= s.length then return 'removes' end
	end
	return kinds[t] and kinds[t].why
end

local function add_named(family, key, t, v)
	if t == 'hash' then
		local names, values, of = {}, {}, {}
		for i = 1, #v, 2 do names[#names + 1], of[v[i]] = v[i], v[i + 1] end
		table.sort(names)
		for i, field in ipairs(names) do names[i], values[i] = text(field), text(of[field]) end
		family[#family + 1] = '>\\Ckey\t' .. table.concat(names, '\t') .. '\n> ' .. text(key) .. '\t' .. table.concat(values, '\t')
		return
	end
	v = type(v) == 'table' and v or {v}
	for i = 1, #v, t == 'zset' and 2 or 1 do
		family[#family + 1] = '>\\Ckey\tvalue\tscore\n> ' .. text(key) .. '\t' .. text(v[i]) .. (t == 'zset' and '\t' .. v[i + 1] or '')
	end
end

-- A key such as invoice:lock says nothing about its neighbours that end with an id.
local function add(family, key, t)
	local k = kinds[t]
	if k and k.size then spend(call(k.size, key)) end
	local v = k and call(k.read[1], key, unpack(k.read, 2)) or ''
	if what == 'dump' then
		add_named(family, key, t, v)
	else
		for _, x in ipairs(k and k.size and t ~= 'hash' and v or {v}) do family[#family + 1] = '>\t ' .. text(key) .. '\t' .. text(x) end
	end
	if is_word(key:match('[^:]*$')) then
		family.why_of_words = family.why_of_words or why(key, t)
	else
		family.has_ids, family.why_of_ids = true, family.why_of_ids or why(key, t)
	end
end

local function scan(d)
	local keys, cursor = {}, '0'
	call('select', d)
	spend(2 * call('dbsize'))
	repeat
		local page = call('scan', cursor, 'count', 1000)
		cursor = page[1]
		for _, key in ipairs(page[2]) do keys[key] = true end
	until cursor == '0'
	return keys
end

-- A name stands for the family that has it. Only if there is none, it is a pattern.
local function chosen(keys)
	local pattern = '^' .. name:gsub('%p', function(c) return c == '*' and '[^:]*' or '%' .. c end) .. '$'
	local matching, own = {}, {}
	for key in pairs(keys) do
		if key:find(pattern) then
			matching[key] = true
			own[key] = family_of(key, call('type', key).ok) == name or nil
		end
	end
	return next(own) and own or matching
end

local function families(d)
	local all, keys = {}, scan(d)
	for key in pairs(what == 'rows' and chosen(keys) or keys) do
		local t = call('type', key).ok
		local f = what == 'rows' and name or family_of(key, t)
		all[f] = all[f] or {}
		add(all[f], key, t)
	end
	return all
end

local function show(d)
	for f, rows in pairs(families(d)) do
		local cause = rows[rows.has_ids and 'why_of_ids' or 'why_of_words'] or deleted > 0 and (what == 'rows' and 'deletes' or 'removes')
		if cause or rows.why_of_words then gone = 0 end
		if what == 'writes' then
			table.sort(rows)
			out[#out + 1] = '>' .. table.concat({d, f, redis.sha1hex(table.concat(rows)), cause or ''}, '\t')
		elseif what ~= 'dump' or cause ~= 'expires' then
			out[#out + 1] = what == 'rows' and '>\\E' .. (cause or '') or '>\\T' .. d .. '\t' .. f
			out[#out + 1] = table.concat(rows, '\n')
		end
	end
end

local is_done, e = pcall(function()
	if info:find('cluster_enabled:1') then error('a Redis Cluster is not searched', 0) end
	if what == 'rows' then
		show(base)
		if #out == 0 and (gone > 0 or evicts) then out[1] = '>\\Eremoves' end
		return
	end
	if info:find('role:slave') then return end
	for d in info:gmatch('\ndb(%d+):keys') do show(d) end
	if what == 'writes' and gone > 0 then out[#out + 1] = '>0\t*\t' .. gone .. '\tremoves' end
end)
out[#out + 1] = is_done and '=done' or '!' .. (e.err or e)
return out
