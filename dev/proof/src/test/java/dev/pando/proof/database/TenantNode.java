package dev.pando.proof.database;

import dev.pando.Ask;
import dev.pando.Pando;
import dev.pando.RegionalEntity;
import dev.pando.core.Step;
import dev.pando.postgres.PostgresServer;
import java.io.IOException;
import java.io.OutputStream;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/// A node of the recipe "Beyond one database" in `docs/operate/scaling.md`, with default options.
final class TenantNode {

    static final String READY = "the node is ready";

    record Account(String region, int tenant) implements RegionalEntity<Account.Request, Long> {
        sealed interface Request {}

        record Transfer(Account to, long cents) implements Request, Ask<Account, Void> {}

        record Credit(long cents) implements Request, Ask<Account, Void> {}

        @Override
        public Long init() {
            return 0L;
        }

        @Override
        public Step<Long> handle(Request request, Long balance) {
            return switch (request) {
                case Transfer transfer -> {
                    effects().send(transfer.to(), new Credit(transfer.cents()));
                    yield Step.reply(transfer, balance - transfer.cents());
                }
                case Credit credit -> Step.reply(credit, balance + credit.cents());
            };
        }
    }

    private TenantNode() {}

    static Pando start(String region, String ownServer, String shared) {
        return Pando.builder(Account.class)
                .region(region)
                .regionalDatabase(source(ownServer))
                .start(source(shared));
    }

    static DataSource source(String url) {
        var source = new PGSimpleDataSource();
        source.setURL(url);
        source.setUser(PostgresServer.USER);
        return source;
    }

    /// Runs until its input ends.
    public static void main(String[] arguments) throws IOException {
        try (Pando _ = start(arguments[0], arguments[1], arguments[2])) {
            IO.println(READY);
            System.in.transferTo(OutputStream.nullOutputStream());
        }
    }
}
