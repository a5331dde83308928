package com.example.auction;

import dev.pando.Effects;
import jakarta.validation.constraints.Positive;
import jakarta.validation.constraints.Size;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/// The table `lots`, in which each [Auction] keeps its own row. A query activates no entity.
@Component
record LotTable(JdbcClient jdbc) {

    static final int PAGE_SIZE = 12;

    /// @param search a part of the title or of the seller's name
    /// @param page counts from 1
    record Filter(
            @Size(max = 80) @Nullable String search,
            Lot.@Nullable Status status,
            @Positive @Nullable Integer page) {}

    record Page(List<Lot> lots, boolean hasNext) {}

    /// The row commits together with the auction's state, so it is never stale.
    static void write(Effects<?> effects, Lot lot) {
        if (lot.status() == Lot.Status.ABSENT) {
            effects.write("delete from lots where id = ?", lot.id());
            return;
        }
        String upsert = """
            insert into lots (id, words, status, deadline, version, lot) values (?, ?, ?, ?, ?, ?)
            on conflict (id) do update set words = excluded.words, status = excluded.status,
                deadline = excluded.deadline, version = excluded.version, lot = excluded.lot
            """;
        String words = normalize(lot.title() + " " + lot.seller());
        String json = JsonMapper.shared().writeValueAsString(lot);
        effects.write(upsert, lot.id(), words, lot.status(), lot.deadline().toEpochMilli(), lot.version(), json);
    }

    /// The latest deadline comes first.
    Page find(Filter filter) {
        String search = normalize(Objects.requireNonNullElse(filter.search(), ""));
        String query = """
            select lot from lots
            where words like :pattern escape '!' and :status in ('', status)
            order by deadline desc, id limit :limit offset :offset
            """;
        List<Lot> lots = jdbc.sql(query)
                .param("pattern", "%" + search.replaceAll("[!%_]", "!$0") + "%")
                .param("status", Objects.toString(filter.status(), ""))
                .param("limit", PAGE_SIZE + 1)
                .param("offset", (Objects.requireNonNullElse(filter.page(), 1) - 1L) * PAGE_SIZE)
                .query((row, _) -> JsonMapper.shared().readValue(row.getString("lot"), Lot.class))
                .list();
        return new Page(lots.stream().limit(PAGE_SIZE).toList(), lots.size() > PAGE_SIZE);
    }

    /// The version of each auction's row.
    Map<Auction, Long> versions() {
        Map<Auction, Long> versions = new HashMap<>();
        jdbc.sql("select id, version from lots").query(row -> {
            versions.put(new Auction(row.getString("id")), row.getLong("version"));
        });
        return versions;
    }

    /// SQLite ignores case only in ASCII, and PostgreSQL refuses the character NUL.
    private static String normalize(String text) {
        return text.replace('\0', ' ').strip().toLowerCase(Locale.ROOT);
    }
}
