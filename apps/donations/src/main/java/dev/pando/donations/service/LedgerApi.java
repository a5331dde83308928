package dev.pando.donations.service;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.pando.donations.Donation;
import dev.pando.donations.DonationPage;
import dev.pando.donations.DonationQuery;
import dev.pando.donations.Entry;
import dev.pando.donations.GroupTotal;
import dev.pando.donations.Ledger;
import io.helidon.webserver.http.ServerRequest;
import java.util.List;
import java.util.function.BiFunction;
import org.joda.money.Money;

/// Shows what the ledger holds.
final class LedgerApi {

    private final Ledger ledger;

    LedgerApi(Ledger ledger) {
        this.ledger = ledger;
    }

    List<Operation> operations() {
        return List.of(
                Operation.get("/donations", Role.READ, this::page),
                Operation.get("/donations/{+id}", Role.READ, this::find),
                Operation.get("/totals", Role.READ, this::totals));
    }

    private Reply find(ServerRequest request) {
        Parameters.none(request);
        String id = Parameters.path(request, "id");
        Entry entry = ledger.find(id)
                .orElseThrow(() -> Problem.of(Problem.NOT_FOUND, "the ledger has no donation with this id"));
        return Reply.ok(json(entry.donation(), entry.zakat(), entry.source()));
    }

    private Reply page(ServerRequest request) {
        DonationQuery query =
                query(Parameters.of(request, "source", "region", "currency", "from", "until", "limit", "after"));
        DonationPage page = StrictJson.checked("after", query, ledger::page);
        ObjectNode body = Reply.object();
        ArrayNode donations = body.putArray("donations");
        page.entries().forEach(entry -> donations.add(json(entry.donation(), entry.zakat(), entry.source())));
        page.next().ifPresent(next -> body.put("next", next));
        return Reply.ok(body);
    }

    private static DonationQuery query(Parameters given) {
        DonationQuery query = DonationQuery.all();
        query = with(query, given, "source", DonationQuery::source);
        query = with(query, given, "region", DonationQuery::region);
        query = with(query, given, "currency", DonationQuery::currency);
        query = with(query, given, "after", DonationQuery::after);
        query = with(query, given, "from", (all, text) -> all.from(DonationBody.time("from", text)));
        query = with(query, given, "until", (all, text) -> all.until(DonationBody.time("until", text)));
        return with(query, given, "limit", (all, text) -> all.limit(limit(text)));
    }

    private static int limit(String text) {
        if (!text.matches("[0-9]{1,4}")) {
            throw Problem.field("limit", "is not a number from 1 to " + DonationQuery.LIMIT_MAX);
        }
        return Integer.parseInt(text);
    }

    private static DonationQuery with(
            DonationQuery query,
            Parameters given,
            String name,
            BiFunction<DonationQuery, String, DonationQuery> filter) {
        return given.text(name)
                .map(text -> StrictJson.checked(name, text, value -> filter.apply(query, value)))
                .orElse(query);
    }

    private Reply totals(ServerRequest request) {
        Parameters.none(request);
        ObjectNode body = Reply.object();
        ArrayNode totals = body.putArray("totals");
        for (GroupTotal total : ledger.totals()) {
            totals.addObject()
                    .put("currency", total.currency())
                    .put("region", total.region())
                    .put("source", total.source())
                    .put("donations", total.donations())
                    .put("amount", text(total.amount()))
                    .put("zakat", text(total.zakat()))
                    .put("refunded", text(total.refunded()));
        }
        return Reply.ok(body);
    }

    /// A donation as all answers show it.
    static ObjectNode json(Donation donation, Money zakat, String source) {
        ObjectNode json = Reply.object()
                .put("id", donation.id())
                .put("donor", donation.donor().name())
                .put("amount", text(donation.amount()))
                .put("currency", donation.amount().getCurrencyUnit().getCode())
                .put("zakat", text(zakat))
                .put("region", donation.region())
                .put("source", source);
        return donation.time().equals(Donation.TIME_UNKNOWN)
                ? json
                : json.put("time", donation.time().toString());
    }

    static String text(Money money) {
        return money.getAmount().toPlainString();
    }
}
