-- gateway_api - routes the connections and requests of Gateways inside HAProxy.
--
-- It is the same on all nodes. All that users have written is data in the table
-- (actors/shared/routing/gateway_api/gateway_api_plan.h), which changes without a reload.
local rows = Map.new(TABLE, Map._str)
local LABELS_MAX, SEGMENTS_MAX, REQUEST_MAX_BYTES = 10, 32, 256 << 10
local ID_LEN = 16 -- only the socket of a listener has a name of this length

-- A long value ends with the key of its rest.
local function get(key)
  local value = rows:lookup(key)
  if not value or not value:find('&', 1, true) then return value end
  local parts = {}
  while key do
    parts[#parts + 1], key = value:match('^([^&]*)(.*)')
    key = key ~= '' and key
    value = key and assert(rows:lookup(key))
  end
  return table.concat(parts)
end

local function byte_of(digits) return string.char(tonumber(digits, 16)) end
local function decode(text) return (text:gsub('%%(%x%x)', byte_of)) end
local function escape(c) return ('%%%02X'):format(c:byte()) end

-- Returns the name, the wildcards that match it, and "": the most specific one first.
local function hosts_of(name)
  local dots, hosts = {}, {name}
  for at in name:gmatch('()%.') do dots[#dots + 1] = at end
  for i = math.max(1, #dots - LABELS_MAX + 1), #dots do
    hosts[#hosts + 1] = '*' .. name:sub(dots[i])
  end
  if name ~= '' then hosts[#hosts + 1] = '' end
  return hosts
end

-- The node's programs trust what they find on loopback, so only the ports of the web are served there.
local function find_site(address, port)
  local site = address .. ':' .. port
  local is_private = (address == '::1' or address:find('^127%.')) and
    tonumber(port) ~= 80 and tonumber(port) ~= 443
  if not is_private and not get(site) then site = '*:' .. port end
  return site, get(site)
end

-- Returns the value of the most specific row PREFIX|HOST, and that host.
local function find_host(prefix, hosts)
  for _, host in ipairs(hosts) do
    local value = get(prefix .. '|' .. host)
    if value then return value, host end
  end
end

-- Returns the id, the mode and the hostname.
local function find_listener(site, hosts)
  local found, host = find_host(site, hosts)
  if found then return found:match('^%x+'), found:match('%a+$'), host end
end

-- Returns the owner of the name's TLS (shared_hosts.h), or nil at a site without Ingresses.
local function find_tls_owner(site, hosts)
  if site ~= '*:443' then return end
  local name = hosts[1]
  local parent = name:match('%..*')
  return get('tls|' .. (name == '' and '-' or name)) or parent and get('tls|' .. parent) or
    find_host('tls', hosts)
end

-- ---- connections --------------------------------------------------------------------------------

-- Returns the backend of a TLSRoute or a TCPRoute, or nil.
local function choose_stream(id, hosts)
  for _, host in ipairs(hosts) do
    local rule = get(id .. '|' .. host .. '|')
    if rule then
      local roll = math.random(tonumber(rule:match('^pick,(%d+)')) or 1)
      for weight, backend in rule:gmatch('to,(%d+),([^|]*)') do
        roll = roll - tonumber(weight)
        if roll <= 0 and backend ~= '' then return backend elseif roll <= 0 then break end
      end
      return 'closed'
    end
  end
end

-- Returns nil while it needs the name from the TLS handshake.
local function choose_connection(txn, has_hello)
  local port = txn.f:dst_port()
  local site, kind = find_site(txn.f:dst(), port)
  local other = site == '*:443' and 'ingress-tls' or site == '*:80' and 'plain' or 'closed'
  if kind ~= 'tls' and kind ~= 'tcp' then return kind and 'plain' or other end
  if kind == 'tls' and not has_hello then return end
  local hosts = hosts_of(has_hello and (txn.f:req_ssl_sni() or ''):lower() or '')
  local id, mode = find_listener(site, hosts)
  local owner = find_tls_owner(site, hosts)
  if not id or mode == 'closed' or owner == 'ingress' or owner == 'free' then return other end
  if mode == 'https' then return id end
  local backend = choose_stream(id, hosts)
  return backend and mode == 'terminate' and id or backend or other
end

local function register_choice(name, choose)
  core.register_action(name, {'tcp-req'}, function(txn)
    local backend = choose(txn)
    if backend then txn:set_var('txn.to', backend) end
  end)
end
register_choice('connection', function(txn) return choose_connection(txn, false) end)
register_choice('hello', function(txn) return choose_connection(txn, true) end)
register_choice('terminated', function(txn)
  return choose_stream(txn.f:so_name(), hosts_of((txn.f:ssl_fc_sni() or ''):lower()))
end)

-- ---- conditions ---------------------------------------------------------------------------------

local function header_of(r, name)
  r.headers = r.headers or r.txn.http:req_get_headers()
  local values = r.headers[name]
  return values and table.concat(values, ',', 0, #values)
end

-- Many servers ignore the case of a path, and the parameters of its segments: /a;b/C is /a/c.
local function loose(path) return (path:lower():gsub(';[^/]*', ''):gsub('//+', '/')) end
-- Such a server also reads the segment "..;" as "..", so that path may lead anywhere.
local function may_climb(path) return path:find('/%.%.?;') end

local conditions = {}
function conditions.method(r, method) return r.txn.f:method() == method end
function conditions.call(r, method) return r.path:match('^/[^/]+/([^/]+)$') == method end
function conditions.start(r, start)
  start = loose(start)
  return may_climb(r.path) or loose(r.path):sub(1, #start) == start
end
function conditions.like(r, path)
  return may_climb(r.path) or loose(r.path .. '/') == loose(path .. '/')
end
function conditions.header(r, name, value) return header_of(r, name) == value end
function conditions.type(r, start) return (header_of(r, 'content-type') or ''):sub(1, #start) == start end
function conditions.query(r, name, value)
  if not r.query then
    r.query = {}
    for key, text in (r.txn.f:query() or ''):gsub('+', ' '):gmatch('([^&=]+)=?([^&]*)') do
      key = decode(key)
      r.query[key] = r.query[key] or decode(text)
    end
  end
  return r.query[name] == value
end

-- ---- actions ------------------------------------------------------------------------------------

local function later(r, verb, name, value)
  r.changes = r.changes or {}
  r.changes[#r.changes + 1] = {verb, name, value}
end

-- HAProxy does not report a change for which its buffer has no room, so each one is read back.
-- `side` is "req" or "res".
local function change_header(txn, side, verb, name, value)
  local count = txn.f[side .. '_fhdr_cnt']
  local wanted = verb == 'add' and count(txn.f, name) + 1 or verb == 'set' and 1 or 0
  if verb ~= 'add' then txn.http[side .. '_del_header'](txn.http, name) end
  if verb ~= 'remove' then txn.http[side .. '_add_header'](txn.http, name, value) end
  assert(count(txn.f, name) == wanted, 'no room for a header')
end

local function set_path(txn, path)
  local query = txn.f:query()
  txn.http:req_set_path(path)
  assert(txn.f:path() == path and txn.f:query() == query, 'no room for the path')
end

local actions = {}
function actions.set(r, name, value)
  change_header(r.txn, 'req', 'set', name, value)
  local authority = name:lower() == 'host' and r.txn.f:url():match('^[^/]+://([^/?]*)')
  assert(not authority or authority == value, 'no room for the host')
end
function actions.add(r, name, value) change_header(r.txn, 'req', 'add', name, value) end
function actions.remove(r, name) change_header(r.txn, 'req', 'remove', name) end
function actions.response_set(r, name, value) later(r, 'set', name, value) end
function actions.response_add(r, name, value) later(r, 'add', name, value) end
function actions.response_remove(r, name) later(r, 'remove', name) end
function actions.timeout(r, ms) assert(r.txn:set_var('req.timeout', tonumber(ms))) end
function actions.grpc(r) r.failure = 503 end
function actions.fail() end
function actions.refuse(r) r.failure = 403 end
function actions.spare(r, len) r.spared_len = tonumber(len) end
function actions.pick(r, total) r.roll = math.random(tonumber(total)) end
function actions.path(r, path) r.new_path = path end

-- The rest of the path stays as the client has encoded it.
function actions.prefix(r, start)
  local path = r.txn.f:path()
  local plain, at = path:gsub('%%2[fF]', '///'), 1
  for _ = 1, r.depth do at = plain:match('^/*[^/]*()', at) end
  path = start .. path:sub(at)
  r.new_path = path:sub(1, 1) == '/' and path or '/' .. path
end

function actions.redirect(r, code, scheme, host, port)
  local own, forwarded = r.txn:get_var('req.scheme'), header_of(r, 'x-forwarded-proto')
  -- The header differs from the connection behind a trusted proxy, whose port is not the listener's.
  if scheme == '' and forwarded ~= own and (forwarded == 'http' or forwarded == 'https') then
    scheme = forwarded
  end
  if port == '0' then port = scheme == '' and r.port or scheme == 'http' and '80' or '443' end
  if scheme == '' then scheme = own end
  if host == '' then host = r.host:sub(1, 1) == '[' and header_of(r, 'host'):match('^.-%]') or r.host end
  port = port == (scheme == 'http' and '80' or '443') and '' or ':' .. port
  r.status, r.location = host ~= '' and tonumber(code), scheme .. '://' .. host .. port
  r.failure = 400
end

local function without_default_port(origin)
  return origin:match('^(https://.*):443$') or origin:match('^(http://.*):80$') or origin
end

local function allows(origins, origin)
  origin = without_default_port(origin)
  for written in origins:gmatch('[^, ]+') do
    local pattern = without_default_port(written)
    local head, tail = pattern:match('^(.-)%*(.*)')
    if pattern == origin or (head and #origin > #head + #tail and origin:sub(1, #head) == head and
        origin:sub(#origin - #tail + 1) == tail) then return true end
  end
end

-- A browser takes "*" literally in a request with credentials, so the answer names what was asked.
function actions.cors(r, credentials, age, origins, methods, headers, exposed)
  local origin, method = header_of(r, 'origin'), header_of(r, 'access-control-request-method')
  local function set(name, value)
    if value and value ~= '' then later(r, 'set', 'access-control-' .. name, value) end
  end
  local is_preflight = origin and method and r.txn.f:method() == 'OPTIONS'
  later(r, 'add', 'vary', 'Origin')
  later(r, 'remove', 'access-control-allow-origin')
  later(r, 'remove', 'access-control-allow-credentials')
  r.is_preflight = is_preflight
  if not origin or not allows(origins, origin) then return end
  set('allow-origin', origin)
  set('allow-credentials', credentials == '1' and 'true')
  set('expose-headers', exposed)
  if not is_preflight then return end
  set('allow-methods', methods == '*' and method or methods)
  set('allow-headers', headers == '*' and header_of(r, 'access-control-request-headers') or headers)
  set('max-age', age)
end

-- ---- requests -----------------------------------------------------------------------------------

-- Returns false if a condition does not hold. Conditions come before all actions. The steps behind
-- a backend are for that backend only.
local function perform(r, rule)
  local skips = false
  for step in rule:gmatch('[^|]+') do
    local words = {}
    for word in (step .. ','):gmatch('([^,]*),') do words[#words + 1] = decode(word) end
    local name = words[1]
    if name == 'to' then
      if r.backend then break end
      r.roll = r.roll - tonumber(words[2])
      skips = r.roll > 0
      r.backend = not skips and words[3]
    elseif conditions[name] then
      if not conditions[name](r, table.unpack(words, 2)) then return false end
    elseif not skips then
      actions[name](r, table.unpack(words, 2))
    end
  end
  return true
end

local function try(r, key)
  local rules = get(key)
  if not rules then return false end
  r.bytes = (r.bytes or 0) + #rules
  assert(r.bytes <= REQUEST_MAX_BYTES, 'too many rules for one request')
  for rule in rules:gmatch('[^!]+') do
    if perform(r, rule) then return true end
  end
end

local function find_rule(r, id, hosts)
  local path, ends = r.path:sub(1, 1100):gsub('[^%w/._~-]', escape), {}
  for at in (path .. '/'):gmatch('()/') do
    ends[#ends + 1] = at - 1
    if #ends > SEGMENTS_MAX then break end
  end
  local spared_len, failure = 0, nil -- of the longest fence so far, which holds at wider hosts, too
  for _, host in ipairs(hosts) do
    local start = id .. '|' .. host .. '|'
    if try(r, start .. '~') then
      if not r.spared_len then return true end
      if r.spared_len > spared_len then spared_len, failure = r.spared_len, r.failure end
    end
    r.spared_len, r.failure, r.depth = nil, nil, #ends - 1
    if try(r, start .. '=' .. path) then return true end
    for i = #ends, 1, -1 do
      if ends[i] < spared_len then break end
      r.depth = i - 1
      if try(r, start .. path:sub(1, ends[i])) then return true end
    end
  end
  r.failure = failure
  return spared_len > 0
end

local function answer(r, status)
  local reply = r.txn:reply({status = status})
  if status == r.status then
    local query = r.txn.f:query()
    reply:add_header('location',
      r.location .. (r.new_path or r.txn.f:path()) .. (query and '?' .. query or ''))
  end
  for _, change in ipairs(r.changes or {}) do
    if change[1] ~= 'add' then reply:del_header(change[2]:lower()) end
    if change[1] ~= 'remove' then reply:add_header(change[2]:lower(), change[3]) end
  end
  r.txn:done(reply)
end

-- Returns without a backend if no rule matches. A request on the TLS connection of a listener is for
-- that listener alone, unless an Ingress serves HTTPS for the host. Then the first call only sets
-- `req.is_lent`, and the request is looked up like one on a connection of the Ingresses.
local function route(txn)
  local address, port, socket = txn:get_var('req.place'):match('^(.*):(%d+)|(.*)')
  local host = txn:get_var('req.host') or ''
  local function refuse(status) txn:done(txn:reply({status = status})) end
  if #host > 253 then return refuse(400) end
  local hosts, site = hosts_of(host), find_site(address, port)
  local id, mode, hostname = find_listener(site, hosts)
  local owner = find_tls_owner(site, hosts)
  if #socket == ID_LEN and not txn:get_var('req.is_lent') then
    if id ~= socket or owner == 'free' then return refuse((id or owner) and 421 or 404) end
    if owner == 'ingress' or owner == 'lent' then return assert(txn:set_var('req.is_lent', 1)) end
  end
  if mode == 'closed' then return (hostname ~= '' or find_host(id, hosts)) and refuse(404) end
  if mode ~= 'http' and mode ~= 'https' then return id and owner == 'listener' and refuse(421) end
  local r = {txn = txn, host = host, port = port, path = txn:get_var('req.path'):sub(1, -2), roll = 1}
  if not find_rule(r, id, hosts) then return end
  if r.is_preflight or r.status then return answer(r, r.is_preflight and 204 or r.status) end
  if not r.backend or r.backend == '' then return answer(r, r.failure or 500) end
  if r.new_path then set_path(txn, r.new_path) end
  if r.changes then
    txn:set_priv(r.changes)
    assert(txn:set_var('txn.has_changes', 1))
  end
  assert(txn:set_var('req.route', r.backend))
end

-- HAProxy goes on after an error in an action. So these two unset a variable as their last step,
-- and the configuration refuses the message while that is set.
core.register_action('request', {'http-req'}, function(txn)
  route(txn)
  txn:unset_var('req.is_pending')
end)

core.register_action('response', {'http-res'}, function(txn)
  for _, change in ipairs(txn:get_priv()) do change_header(txn, 'res', table.unpack(change)) end
  txn:unset_var('txn.has_changes')
end)
