package dev.pando.bench.durable;

import dev.pando.core.Node;
import dev.pando.core.Pid;
import dev.pando.core.Protocols;
import dev.pando.core.Resources;
import dev.pando.sql.SqlStateStore;
import javax.sql.DataSource;

/// A durable server for each account.
final class PandoAccounts implements Accounts {

    private final SqlStateStore states;
    private final Node node;

    PandoAccounts(DataSource source) {
        states = SqlStateStore.open(source);
        node = Node.start("bench", Protocols.of(DurableAccount.class), Resources.of(states));
    }

    @Override
    public Account open(String id) {
        Pid account = node.start(new DurableAccount(id));
        return cents -> node.call(account, new DurableAccount.Deposit(cents));
    }

    @Override
    public void close() {
        node.close();
        states.close();
    }
}
