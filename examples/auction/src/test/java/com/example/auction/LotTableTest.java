package com.example.auction;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.auction.LotTable.Filter;
import dev.pando.Pando;
import dev.pando.spring.test.AutoConfigurePandoDatabase;
import dev.pando.spring.test.PandoTest;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.simple.JdbcClient;

/// The entities with their SQL, on a temporary SQLite database.
@PandoTest
@AutoConfigurePandoDatabase
@Import(LotTable.class)
class LotTableTest {

    @Autowired
    Pando pando;

    @Autowired
    LotTable table;

    @Test
    void aSearchSeesTheLatestBidAndHasNoWildcards() {
        open("wool", "100% WÖLLE");
        open("sheep", "1000 wölle");
        pando.call(new Auction("wool"), new Auction.Bid("ada", 500));

        assertThat(table.find(new Filter("0% wö", Lot.Status.OPEN, 1)).lots())
                .containsExactly(pando.state(new Auction("wool")));
        assertThat(table.find(new Filter("wölle", Lot.Status.SOLD, 1)).lots()).isEmpty();
    }

    @Test
    void pagesDoNotOverlap() {
        IntStream.rangeClosed(0, LotTable.PAGE_SIZE).forEach(i -> open("chair" + i, "A chair"));

        LotTable.Page first = table.find(new Filter("chair", null, 1));
        LotTable.Page second = table.find(new Filter("chair", null, 2));

        assertThat(first.hasNext()).isTrue();
        assertThat(second.hasNext()).isFalse();
        assertThat(second.lots()).hasSize(1).doesNotContainAnyElementsOf(first.lots());
    }

    @Test
    void theBackfillFixesMissingStaleAndOrphanedRows(@Autowired JdbcClient jdbc) {
        List.of("missing", "stale", "removed").forEach(id -> open(id, "A vase"));
        jdbc.sql("delete from lots where id = 'missing'").update();
        jdbc.sql("update lots set version = 0, words = '' where id = 'stale'").update();
        pando.delete(new Auction("removed"));

        new Backfill(pando, table).run();

        assertThat(table.find(new Filter("vase", null, 1)).lots())
                .map(Lot::id)
                .containsExactlyInAnyOrder("missing", "stale");
        assertThat(pando.ids(Auction.class)).doesNotContain(new Auction("removed"));
    }

    private void open(String id, String title) {
        pando.call(new Auction(id), new Auction.Open("sam", title, Duration.ofDays(1)));
    }
}
