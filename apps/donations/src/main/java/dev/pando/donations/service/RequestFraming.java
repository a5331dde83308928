package dev.pando.donations.service;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Rewrites the bytes of one connection into the subset of HTTP/1.1 that Helidon reads safely.
///
/// Helidon 4.5 refuses HTTP/1.0, chunk extensions and trailers, and buffers a whole chunk of whatever size the client
/// announces. So this class turns an HTTP/1.0 request into an HTTP/1.1 request with `Connection: close` and `Via`, and
/// passes a chunked body on in chunks no larger than one read from the socket.
///
/// Helidon alone interprets headers. It gets them one line at a time, so it holds no byte of the body when it reports
/// the body's length ([#expectBody], [#expectChunks]). Both sides therefore agree on where each request ends.
final class RequestFraming {

    /// The bytes that a client sends. Both methods block, and throw if the client is gone or too slow.
    interface Source {

        byte read();

        /// At least one byte.
        byte[] readUpTo(long max);
    }

    private enum State {
        REQUEST_LINE,
        HEADERS,
        BODY,
        CHUNK_SIZE,
        CHUNK_DATA,
        COMPLETE,
        BROKEN
    }

    private static final int LINE_BYTES_MAX = 16 * 1024;
    private static final int HEXADECIMAL = 16;
    private static final String CRLF = "\r\n";
    private static final String HTTP_1_0 = " HTTP/1.0" + CRLF;
    private static final String HOST = "Host:";
    private static final Pattern CHUNK_SIZE = Pattern.compile("([0-9A-Fa-f]{1,15})[ \t]*(;[^\r\n]*)?\r\n");

    private final Source source;
    private State state = State.COMPLETE;
    private boolean isHttp10;
    private boolean hasHost;

    /// Bytes left in the body or in the current chunk.
    private long remaining;

    RequestFraming(Source source) {
        this.source = source;
    }

    /// The next bytes for Helidon; `null` after a malformed body.
    ///
    /// @throws Problem if a chunked body is malformed
    byte @Nullable [] next() {
        return switch (state) {
            case COMPLETE, REQUEST_LINE -> bytes(requestLine());
            case HEADERS -> bytes(header());
            case BODY -> body();
            case CHUNK_SIZE, CHUNK_DATA -> chunk();
            case BROKEN -> null;
        };
    }

    /// The headers have ended, and a body of this many bytes follows.
    void expectBody(long length) {
        remaining = length;
        state = length > 0 ? State.BODY : State.COMPLETE;
    }

    /// The headers have ended, and a chunked body follows.
    void expectChunks() {
        state = State.CHUNK_SIZE;
    }

    /// Whether the last request was read to its end.
    boolean isComplete() {
        return state == State.COMPLETE;
    }

    boolean isInHeaders() {
        return state == State.HEADERS;
    }

    boolean isInBody() {
        return state == State.BODY || state == State.CHUNK_SIZE || state == State.CHUNK_DATA;
    }

    boolean isHttp10() {
        return isHttp10;
    }

    private String requestLine() {
        state = State.REQUEST_LINE;
        String line = line();
        // RFC 9112, 2.2: some clients send an empty line after a body.
        if (line.equals(CRLF)) {
            line = line();
        }
        state = State.HEADERS;
        hasHost = false;
        isHttp10 = line.endsWith(HTTP_1_0);
        return isHttp10 ? line.substring(0, line.length() - HTTP_1_0.length()) + " HTTP/1.1" + CRLF : line;
    }

    private String header() {
        String line = line();
        hasHost |= line.regionMatches(true, 0, HOST, 0, HOST.length());
        if (!isHttp10 || !line.equals(CRLF)) {
            return line;
        }
        return (hasHost ? "" : "Host: unknown.invalid\r\n") + "Via: 1.0 pando\r\nConnection: close\r\n\r\n";
    }

    private byte[] body() {
        byte[] data = source.readUpTo(remaining);
        expectBody(remaining - data.length);
        return data;
    }

    private byte[] chunk() {
        if (state == State.CHUNK_SIZE) {
            Matcher size = CHUNK_SIZE.matcher(line());
            require(size.matches());
            remaining = Long.parseLong(size.group(1), HEXADECIMAL);
            if (remaining == 0) {
                skipTrailers();
                state = State.COMPLETE;
                return bytes("0\r\n\r\n");
            }
            state = State.CHUNK_DATA;
        }
        byte[] data = source.readUpTo(remaining);
        remaining -= data.length;
        if (remaining == 0) {
            require(line().equals(CRLF));
            state = State.CHUNK_SIZE;
        }
        var chunk = new ByteArrayOutputStream();
        chunk.writeBytes(bytes(Integer.toHexString(data.length) + CRLF));
        chunk.writeBytes(data);
        chunk.writeBytes(bytes(CRLF));
        return chunk.toByteArray();
    }

    private void skipTrailers() {
        int total = 0;
        for (String line = line(); !line.equals(CRLF); line = line()) {
            total += line.length();
            require(line.endsWith(CRLF) && total <= LINE_BYTES_MAX);
        }
    }

    private void require(boolean isWellFormed) {
        if (!isWellFormed) {
            state = State.BROKEN;
            throw Problem.field("body", "is not in the chunked encoding that Transfer-Encoding announces");
        }
    }

    /// A line with its end, or the beginning of one that is too long.
    private String line() {
        var line = new StringBuilder();
        byte last;
        do {
            last = source.read();
            line.append((char) Byte.toUnsignedInt(last));
        } while (last != '\n' && line.length() <= LINE_BYTES_MAX);
        return line.toString();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
