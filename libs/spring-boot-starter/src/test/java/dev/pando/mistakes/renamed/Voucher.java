package dev.pando.mistakes.renamed;

import dev.pando.Ask;
import dev.pando.Entity;
import dev.pando.core.Step;

record Voucher(String code) implements Entity<Voucher.Redeem, Boolean> {
    record Redeem() implements Ask<Voucher, Void> {}

    @Override
    public Boolean init() {
        return false;
    }

    @Override
    public Step<Boolean> handle(Redeem redeem, Boolean used) {
        return Step.reply(redeem, true);
    }
}
