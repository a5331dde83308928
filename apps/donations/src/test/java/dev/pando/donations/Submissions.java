package dev.pando.donations;

import java.time.Instant;
import java.util.Optional;
import org.joda.money.CurrencyUnit;
import org.joda.money.Money;

/// Submissions for tests.
public final class Submissions {

    public static final Instant LONG_AGO = Instant.parse("2020-03-01T10:00:00Z");

    private Submissions() {}

    /// Of a service without tokens.
    public static Submission of(String key, String donor, int euros) {
        return of(new ClientKey(Optional.empty(), key), donor, euros, LONG_AGO);
    }

    public static Submission of(ClientKey key, String donor, int euros, Instant accepted) {
        var donation = new Donation(key.id(), new Donor(donor), Money.ofMajor(CurrencyUnit.EUR, euros), "eu", accepted);
        return new Submission(Submission.Key.of(key), donation, "api", false, accepted);
    }
}
