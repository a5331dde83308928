package dev.pando.sql.internal.entities.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pando.sql.internal.entities.Deployment;
import dev.pando.sql.internal.jdbc.Product;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/// A cluster's log of [Deployment]s.
record BuildTable(Statements sql, int cluster) {

    static final String NAME = "pando_entity_build";

    List<Deployment> after(int number) throws SQLException {
        return sql.list(
                "select nr, build, manifest from pando_entity_build where cluster = ? and nr > ? order by nr",
                row -> new Deployment(
                        row.getInt(1),
                        row.getString(2),
                        Optional.ofNullable(row.getBytes(3)).map(Columns::text)),
                cluster,
                number);
    }

    boolean has(int number) throws SQLException {
        return sql.exists("select 1 from pando_entity_build where cluster = ? and nr = ?", cluster, number);
    }

    /// Only PostgreSQL has concurrent writers.
    boolean append(Deployment next) throws SQLException {
        if (has(next.number()) || (next.number() > 1 && !has(next.number() - 1))) {
            return false;
        }
        String insert = "insert into pando_entity_build (cluster, nr, build, manifest) values (?, ?, ?, ?)"
                + (sql.product() == Product.POSTGRES ? " on conflict do nothing" : "");
        byte[] manifest = next.manifest().map(text -> text.getBytes(UTF_8)).orElse(null);
        return sql.update(insert, cluster, next.number(), next.build(), manifest) == 1;
    }
}
