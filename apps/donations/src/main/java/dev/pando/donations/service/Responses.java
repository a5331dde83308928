package dev.pando.donations.service;

import io.helidon.http.DirectHandler;
import io.helidon.http.HeaderNames;
import io.helidon.http.Method;
import io.helidon.http.Status;
import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.http.DirectHandlers;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;

/// Sends responses, also to malformed requests that never reach an operation.
final class Responses {

    private Responses() {}

    static void send(ServerRequest request, ServerResponse response, Reply reply) {
        response.status(Status.create(reply.status()));
        response.header(HeaderNames.CONTENT_TYPE, reply.type());
        reply.headers().forEach((name, value) -> response.header(HeaderNames.create(name), value));
        if (reply.file().isPresent()) {
            sendFile(request, response, reply.file().get());
            return;
        }
        if (reply.stream().isPresent()) {
            sendStream(request, response, reply.stream().get());
            return;
        }
        byte[] body = reply.body().getBytes(StandardCharsets.UTF_8);
        if (request.prologue().method().equals(Method.HEAD)) {
            response.contentLength(body.length);
            response.send();
        } else {
            response.send(body);
        }
    }

    private static void sendFile(ServerRequest request, ServerResponse response, FileChannel file) {
        try (file) {
            response.contentLength(file.size());
            if (request.prologue().method().equals(Method.HEAD)) {
                response.send();
                return;
            }
            try (OutputStream out = response.outputStream()) {
                Channels.newInputStream(file.position(0)).transferTo(out);
            }
        } catch (IOException | UncheckedIOException e) {
            throw new CloseConnectionException("the download has broken off", e);
        }
    }

    private static void sendStream(ServerRequest request, ServerResponse response, Reply.Stream stream) {
        if (request.prologue().method().equals(Method.HEAD)) {
            response.send();
            return;
        }
        ClientConnection.CURRENT.get().stream(response);
        try (OutputStream out = response.outputStream()) {
            stream.writeTo(out);
        } catch (IOException | UncheckedIOException e) {
            throw new CloseConnectionException("the client has left the stream", e);
        }
    }

    /// The server's own refusals as problems, too. Its messages may quote the request, so they are left out.
    static DirectHandlers handlers() {
        var handlers = DirectHandlers.builder();
        for (DirectHandler.EventType type : DirectHandler.EventType.values()) {
            handlers.addHandler(type, (_, _, given, _, _) -> {
                Status status = isClientsFault(given) ? Status.BAD_REQUEST_400 : given;
                Reply reply = Reply.of(Problem.of(status.code(), detail(status)));
                return DirectHandler.TransportResponse.builder()
                        .status(status)
                        .header(HeaderNames.CONTENT_TYPE, reply.type())
                        .keepAlive(false)
                        .entity(reply.body())
                        .build();
            });
        }
        return handlers.build();
    }

    /// Helidon answers 501 to an unknown `Transfer-Encoding`, and 500 to some request lines that it cannot parse.
    private static boolean isClientsFault(Status status) {
        return status.equals(Status.NOT_IMPLEMENTED_501)
                || (status.equals(Status.INTERNAL_SERVER_ERROR_500)
                        && ClientConnection.CURRENT.get().isInHeaders());
    }

    private static String detail(Status status) {
        return switch (status.code()) {
            case Problem.TOO_LARGE -> "the request is too large";
            case Problem.BAD_REQUEST -> "this is no HTTP request that can be read";
            default -> "the request cannot be answered";
        };
    }
}
