package dev.pando.sql.internal.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.copy.PGCopyInputStream;
import org.postgresql.copy.PGCopyOutputStream;

/// Streams whole tables with one row in memory at a time. On PostgreSQL that takes the binary format of `COPY`,
/// because a cursor's fetch size counts rows, whatever their size.
///
/// A value is null, a `String`, a `byte[]` or a `Long`. A boolean is 0 or 1, as in SQLite.
public final class BulkRows {

    /// The signature, no flags, and no extension.
    private static final byte[] HEADER = "PGCOPY\n\377\r\n\0\0\0\0\0\0\0\0\0".getBytes(StandardCharsets.ISO_8859_1);

    private static final int NULL_LENGTH = -1;
    private static final int TRAILER = -1;

    @FunctionalInterface
    public interface Sink {
        /// Takes the values by the names of their columns, in the order of the query.
        void accept(Map<String, @Nullable Object> row) throws IOException;
    }

    private BulkRows() {}

    /// The names and JDBC types of a query's columns.
    public static Map<String, Integer> columns(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet none = statement.executeQuery(query + " limit 0")) {
            ResultSetMetaData result = none.getMetaData();
            Map<String, Integer> columns = new LinkedHashMap<>();
            for (int i = 1; i <= result.getColumnCount(); i++) {
                columns.put(result.getColumnLabel(i), result.getColumnType(i));
            }
            return columns;
        }
    }

    /// Runs a query. After a failure the connection is of no further use.
    public static void read(Connection connection, String query, Sink sink) throws SQLException, IOException {
        Map<String, Integer> columns = columns(connection, query);
        if (Product.of(connection) == Product.POSTGRES) {
            copyOut(connection, query, columns, sink);
            return;
        }
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                Map<String, @Nullable Object> row = new LinkedHashMap<>();
                for (String column : columns.keySet()) {
                    Object value = rows.getObject(row.size() + 1);
                    row.put(column, value instanceof Integer small ? Long.valueOf(small) : value);
                }
                sink.accept(row);
            }
        }
    }

    private static void copyOut(Connection postgres, String query, Map<String, Integer> columns, Sink sink)
            throws SQLException, IOException {
        try (var in = new DataInputStream(new PGCopyInputStream(
                postgres.unwrap(PGConnection.class), "copy (" + query + ") to stdout (format binary)"))) {
            in.skipNBytes(HEADER.length);
            while (in.readShort() != TRAILER) {
                Map<String, @Nullable Object> row = new LinkedHashMap<>();
                for (Map.Entry<String, Integer> column : columns.entrySet()) {
                    row.put(column.getKey(), readValue(in, column.getValue()));
                }
                sink.accept(row);
            }
            // Closing the stream before its end would cancel the transaction.
            in.transferTo(OutputStream.nullOutputStream());
        }
    }

    private static @Nullable Object readValue(DataInputStream in, int type) throws IOException {
        int length = in.readInt();
        if (length == NULL_LENGTH) {
            return null;
        }
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return switch (type) {
            case Types.BIT, Types.BOOLEAN, Types.INTEGER, Types.BIGINT -> new BigInteger(bytes).longValue();
            case Types.VARCHAR -> new String(bytes, UTF_8);
            default -> bytes;
        };
    }

    /// Inserts a table's rows into the table of the same name on PostgreSQL.
    ///
    /// @param columns separated by commas
    /// @param observer gets each row as it was read
    public static void copy(Connection source, Connection postgres, String table, String columns, Sink observer)
            throws SQLException, IOException {
        String query = "select " + columns + " from " + table;
        Map<String, Integer> types = columns(postgres, query);
        try (var out = new DataOutputStream(new PGCopyOutputStream(
                postgres.unwrap(PGConnection.class),
                "copy " + table + " (" + columns + ") from stdin (format binary)"))) {
            out.write(HEADER);
            read(source, query, row -> {
                out.writeShort(row.size());
                for (Map.Entry<String, Integer> column : types.entrySet()) {
                    writeValue(out, column.getValue(), row.get(column.getKey()));
                }
                observer.accept(row);
            });
            out.writeShort(TRAILER);
        }
    }

    /// Writes a value with its length.
    ///
    /// @param type decides the width of a number
    public static void writeValue(DataOutputStream out, int type, @Nullable Object value) throws IOException {
        if (value == null) {
            out.writeInt(NULL_LENGTH);
            return;
        }
        byte[] bytes = switch (value) {
            case Long number
            when type == Types.BIGINT ->
                ByteBuffer.allocate(Long.BYTES).putLong(number).array();
            case Long number
            when type == Types.INTEGER ->
                ByteBuffer.allocate(Integer.BYTES)
                        .putInt(Math.toIntExact(number))
                        .array();
            case Long flag -> new byte[] {flag.byteValue()};
            case String text -> text.getBytes(UTF_8);
            default -> (byte[]) value;
        };
        out.writeInt(bytes.length);
        out.write(bytes);
    }
}
