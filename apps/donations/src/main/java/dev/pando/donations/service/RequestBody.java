package dev.pando.donations.service;

import io.helidon.http.HeaderNames;
import io.helidon.http.HttpException;
import io.helidon.http.RequestException;
import io.helidon.webserver.http.ServerRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/// Reads the body of a request, chunked or not, up to a limit. [ClientConnection] disconnects a slow client.
final class RequestBody {

    private static final int JSON_BUFFER_BYTES = 256;
    private static final int FILE_BUFFER_BYTES = 8 * 1024;

    private RequestBody() {}

    /// The whole body of JSON.
    ///
    /// @throws Problem if it is of another type, or too large
    static byte[] read(ServerRequest request, ServiceLimits limits) throws IOException {
        requireType(request, Reply.JSON);
        var body = new ByteArrayOutputStream();
        copy(request, body, limits.bodyBytes(), JSON_BUFFER_BYTES);
        return body.toByteArray();
    }

    /// Writes the body to a file.
    ///
    /// @param time how long the upload may take
    /// @throws Problem if it is too large
    static void save(ServerRequest request, Path file, long bytesMax, Duration time) throws IOException {
        ClientConnection.CURRENT.get().allowUpload(time);
        try (OutputStream out = Files.newOutputStream(file)) {
            copy(request, out, bytesMax, FILE_BUFFER_BYTES);
        }
    }

    private static void copy(ServerRequest request, OutputStream out, long bytesMax, int bufferBytes)
            throws IOException {
        InputStream in = request.content().inputStream();
        byte[] buffer = new byte[bufferBytes];
        long total = 0;
        try {
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                total += read;
                if (total > bytesMax) {
                    throw tooLarge(bytesMax);
                }
                out.write(buffer, 0, read);
            }
        } catch (RequestException | HttpException e) {
            // Helidon's own limit. It finds no other fault in a body that RequestFraming has passed on.
            throw tooLarge(bytesMax);
        }
    }

    static Problem tooLarge(long bytesMax) {
        return Problem.of(
                Problem.TOO_LARGE,
                bytesMax == 0 ? "this request has no body" : "the body is larger than " + bytesMax + " bytes");
    }

    /// The media type of the body, which is one of these. Case and parameters do not matter (RFC 9110, 8.3.1).
    static String requireType(ServerRequest request, String... types) {
        return request.headers()
                .first(HeaderNames.CONTENT_TYPE)
                .map(given -> given.split(";", -1)[0].strip().toLowerCase(Locale.ROOT))
                .filter(List.of(types)::contains)
                .orElseThrow(() -> Problem.of(
                        Problem.MEDIA_TYPE,
                        "send the body with the header Content-Type: " + String.join(" or ", types)));
    }
}
