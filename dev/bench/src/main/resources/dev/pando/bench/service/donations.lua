-- For wrk: each thread sends donations to one node, each with a key of its own, and counts the answers.
-- PANDO_PORTS has the nodes' ports and PANDO_TOKENS the clients' tokens, divided by spaces. PANDO_RUN begins each key.

local threads = {}

local function words(name)
    local all = {}
    for word in string.gmatch(os.getenv(name), "%S+") do
        table.insert(all, word)
    end
    return all
end

function setup(thread)
    local ports = words("PANDO_PORTS")
    thread.addr = wrk.lookup("127.0.0.1", ports[#threads % #ports + 1])[1]
    thread:set("number", #threads)
    table.insert(threads, thread)
end

function init()
    tokens = words("PANDO_TOKENS")
    key = os.getenv("PANDO_RUN") .. "-" .. number .. "-"
    sent = 0
    accepted = 0
    refused = 0
    refusal = ""
end

function request()
    sent = sent + 1
    local headers = {
        ["Authorization"] = "Bearer " .. tokens[sent % #tokens + 1],
        ["Content-Type"] = "application/json",
        ["Idempotency-Key"] = key .. sent
    }
    local amount = string.format("%d.%02d", sent % 500 + 1, sent % 100)
    return wrk.format("POST", "/donations", headers,
        '{"donor": "Donor ' .. sent .. '", "amount": "' .. amount .. '", "currency": "EUR", "region": "eu-west"}')
end

function response(status, headers, body)
    if status == 201 then
        accepted = accepted + 1
    else
        refused = refused + 1
        refusal = status .. " " .. string.gsub(string.sub(body, 1, 300), '[%c"\\]', " ")
    end
end

function done(summary, latency)
    local all = { accepted = 0, refused = 0 }
    local refusal = ""
    for _, thread in ipairs(threads) do
        for count in pairs(all) do
            all[count] = all[count] + thread:get(count)
        end
        if thread:get("refused") > 0 then
            refusal = thread:get("refusal")
        end
    end
    local errors = summary.errors
    print(string.format(
        '{"accepted": %d, "refused": %d, "refusal": "%s", "unanswered": %d, "seconds": %.3f, "medianMillis": %.3f, "p99Millis": %.3f}',
        all.accepted, all.refused, refusal, errors.connect + errors.read + errors.write + errors.timeout,
        summary.duration / 1e6, latency:percentile(50) / 1e3, latency:percentile(99) / 1e3))
end
