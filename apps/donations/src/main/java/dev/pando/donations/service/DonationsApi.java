package dev.pando.donations.service;

import dev.pando.core.ExitException;
import dev.pando.core.Node;
import dev.pando.donations.ClientKey;
import dev.pando.donations.Donation;
import dev.pando.donations.DonationRouter;
import dev.pando.donations.Entry;
import dev.pando.donations.Ledger;
import dev.pando.donations.Receipt;
import io.helidon.webserver.http.ServerRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.joda.money.Money;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Records donations.
final class DonationsApi {

    static final Duration RETRY_AFTER = Duration.ofSeconds(2);

    private static final Logger log = LoggerFactory.getLogger(DonationService.class);
    private static final int OK = 200;
    private static final int CREATED = 201;
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(1);

    private final Node node;
    private final Ledger ledger;
    private final ServiceLimits limits;

    /// Whether the last donation was not recorded. Then the ledger and the workers are asked first, so that clients
    /// do not wait in vain.
    private volatile boolean isDoubtful;

    DonationsApi(Node node, Ledger ledger, ServiceLimits limits) {
        this.node = node;
        this.ledger = ledger;
        this.limits = limits;
    }

    List<Operation> operations() {
        return List.of(Operation.post("/donations", Role.DONATE, limits.bodyBytes(), this::post));
    }

    private Reply post(ServerRequest request) throws IOException {
        ClientKey key = IdempotencyKey.of(request);
        DonationBody body = DonationBody.read(RequestBody.read(request, limits));
        // The second id is needed only if another client has used the key before.
        return record(body, key, key.id())
                .or(() -> record(body, key, key.clientId()))
                .orElseThrow(() -> unknownOutcome(key.id(), "it is not in the ledger any more"));
    }

    /// Empty if the id belongs to another client.
    private Optional<Reply> record(DonationBody body, ClientKey key, String id) {
        Donation donation = body.under(id, node.host().clock().now());
        Receipt receipt = route(donation, body.source(), key);
        return receipt.recorded()
                ? Optional.of(reply(CREATED, donation, receipt.zakat(), body.source()))
                : ledger.findDonation(key).map(existing -> repeated(body, existing));
    }

    private static Reply repeated(DonationBody body, Entry existing) {
        if (!body.isSameAs(existing.donation(), existing.source())) {
            throw Problem.of(
                    Problem.CONFLICT,
                    "another donation was recorded under this Idempotency-Key, and this one was not; give each donation"
                            + " a key of its own");
        }
        return reply(OK, existing.donation(), existing.zakat(), existing.source());
    }

    private Receipt route(Donation donation, String source, ClientKey key) {
        if (node.whereis(DonationRouter.NAME).isEmpty()) {
            throw Problem.later(
                    Problem.UNAVAILABLE,
                    "this node does not record donations yet; send it again with the same Idempotency-Key, to any node",
                    RETRY_AFTER);
        }
        if (isDoubtful && !(ledger.isAvailable() && hasWorkers())) {
            // The ledger and the workers have logged that once.
            throw notKnown();
        }
        var route = new DonationRouter.RouteKeyed(new DonationRouter.Route(donation, source, limits.request()), key);
        try {
            return switch (node.call(
                    DonationRouter.NAME, route, limits.request().plus(GRACE_PERIOD))) {
                case Receipt receipt -> {
                    isDoubtful = false;
                    yield receipt;
                }
                case DonationRouter.Unrouted(String id, var reason) -> throw unknownOutcome(id, reason.describe());
            };
        } catch (ExitException e) {
            throw unknownOutcome(donation.id(), e.reason().describe());
        }
    }

    /// Whether workers can be started: not while a majority of the voters is missing.
    private boolean hasWorkers() {
        try {
            return node.call(DonationRouter.NAME, new DonationRouter.Ready(1), GRACE_PERIOD);
        } catch (ExitException e) {
            return false;
        }
    }

    private Problem unknownOutcome(String id, String why) {
        isDoubtful = true;
        log.warn("donation {} is not known to be recorded: {}", id, why);
        return notKnown();
    }

    private static Problem notKnown() {
        return Problem.later(
                Problem.UNAVAILABLE,
                "the donation is not known to be recorded; send it again with the same Idempotency-Key",
                RETRY_AFTER);
    }

    private static Reply reply(int status, Donation donation, Money zakat, String source) {
        return Reply.json(status, LedgerApi.json(donation, zakat, source))
                .header("Location", "/donations/" + donation.id());
    }
}
