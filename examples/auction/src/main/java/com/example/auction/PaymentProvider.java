package com.example.auction;

import dev.pando.Pando;
import org.springframework.stereotype.Component;

/// Stands in for the client of a payment service, and moves play money between [Account]s. Put your HTTP call here.
@Component
class PaymentProvider {

    /// Returns `false` if the payment is declined, and throws if its outcome is unknown. A repetition with the same
    /// key gets the first answer, and moves no more money.
    boolean pay(String idempotencyKey, String buyer, String seller, long cents) {
        return Pando.current().callOnce(idempotencyKey, new Account(buyer), new Account.Transfer(seller, cents));
    }
}
