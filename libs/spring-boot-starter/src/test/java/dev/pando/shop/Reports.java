package dev.pando.shop;

import dev.pando.Pando;
import dev.pando.spring.ClusterScheduled;
import java.time.Instant;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.Assert;

@Service
public class Reports {

    private final JdbcClient jdbc;
    private final Pando pando;

    Reports(JdbcClient jdbc, Pando pando) {
        this.jdbc = jdbc;
        this.pando = pando;
    }

    @Transactional
    @ClusterScheduled(name = "report", every = "${shop.report:-}")
    void write(Instant due) {
        Assert.state(TransactionSynchronizationManager.isActualTransactionActive(), "called without its proxy");
        jdbc.sql("insert into report values (?, ?)")
                .params(due.toEpochMilli(), pando.node().name().toString())
                .update();
    }

    /// The due times of all runs.
    public List<Long> written() {
        return jdbc.sql("select due from report order by due")
                .query((row, _) -> row.getLong(1))
                .list();
    }
}
