package dev.pando.cli.imports;

import com.fasterxml.jackson.databind.JsonNode;
import dev.pando.cli.UsageException;
import dev.pando.donations.Donation;
import dev.pando.donations.DonationQuery;
import dev.pando.donations.Donor;
import dev.pando.donations.GroupTotal;
import java.math.BigDecimal;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Consumer;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;

/// Reads a ledger through the HTTP API of a running service.
record ServiceReader(ServiceClient client) implements LedgerReader {

    @Override
    public List<GroupTotal> totals() throws InterruptedException {
        return get("/totals", "totals")
                .path("totals")
                .valueStream()
                .map(ServiceReader::total)
                .toList();
    }

    @Override
    public void forEach(DonationQuery query, Consumer<Row> action) throws InterruptedException {
        DonationQuery next = query.limit(DonationQuery.LIMIT_MAX);
        while (true) {
            JsonNode page = get("/donations?" + parameters(next), "donations");
            page.path("donations").forEach(donation -> action.accept(row(donation)));
            if (!page.hasNonNull("next")) {
                return;
            }
            next = next.after(page.path("next").asText());
        }
    }

    /// @param list the array that the answer of a donation service has
    private JsonNode get(String path, String list) throws InterruptedException {
        return client.get(path)
                .filter(body -> body.path(list).isArray())
                .orElseThrow(() -> new UsageException("--service: this is no donation service. Pass another URL"));
    }

    private static String parameters(DonationQuery query) {
        StringJoiner all = new StringJoiner("&").add("limit=" + query.limit());
        add(all, "source", query.source());
        add(all, "region", query.region());
        add(all, "currency", query.currency());
        add(all, "from", query.from());
        add(all, "until", query.until());
        add(all, "after", query.after());
        return all.toString();
    }

    private static void add(StringJoiner all, String name, Optional<?> value) {
        value.map(given -> URLEncoder.encode(given.toString(), StandardCharsets.UTF_8))
                .ifPresent(text -> all.add(name + "=" + text.replace("+", "%20")));
    }

    private static GroupTotal total(JsonNode json) {
        return new GroupTotal(
                json.path("currency").asText(),
                json.path("region").asText(),
                json.path("source").asText(),
                json.path("donations").asLong(),
                money(json, "amount"),
                money(json, "zakat"),
                money(json, "refunded"));
    }

    private static Row row(JsonNode json) {
        Donation donation = new Donation(
                json.path("id").asText(),
                new Donor(json.path("donor").asText()),
                money(json, "amount"),
                json.path("region").asText(),
                json.hasNonNull("time") ? Instant.parse(json.path("time").asText()) : Donation.TIME_UNKNOWN);
        return new Row(donation, money(json, "zakat"), json.path("source").asText());
    }

    private static Money money(JsonNode json, String field) {
        return Money.of(
                CurrencyUnit.of(json.path("currency").asText()),
                new BigDecimal(json.path(field).asText()));
    }

    @Override
    public void close() {
        client.close();
    }
}
