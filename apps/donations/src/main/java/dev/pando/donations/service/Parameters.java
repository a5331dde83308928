package dev.pando.donations.service;

import io.helidon.common.uri.UriQuery;
import io.helidon.webserver.http.ServerRequest;
import java.util.List;
import java.util.Optional;

/// The query of a request. An unknown parameter is an error.
record Parameters(UriQuery query) {

    static void none(ServerRequest request) {
        of(request);
    }

    /// @throws Problem if there is another parameter, or one of these twice
    static Parameters of(ServerRequest request, String... known) {
        return ofLists(request, List.of(), known);
    }

    /// @param lists those that may be given more than once
    static Parameters ofLists(ServerRequest request, List<String> lists, String... known) {
        UriQuery query = request.query();
        for (String name : query.names()) {
            if (!List.of(known).contains(name)) {
                throw Problem.field(
                        "query",
                        "has an unknown parameter; "
                                + (known.length == 0 ? "there are none" : "there are " + String.join(", ", known)));
            }
            query.all(name).forEach(value -> requireStorable(name, value));
            if (query.all(name).size() > 1 && !lists.contains(name)) {
                throw Problem.field(name, "is given more than once");
            }
        }
        return new Parameters(query);
    }

    /// A variable part of the path.
    static String path(ServerRequest request, String name) {
        return requireStorable(name, request.path().pathParameters().get(name));
    }

    /// PostgreSQL refuses U+0000 in any text, even one that is only compared.
    private static String requireStorable(String name, String value) {
        if (value.indexOf(0) >= 0) {
            throw Problem.field(name, "contains the character U+0000");
        }
        return value;
    }

    boolean has(String name) {
        return query.contains(name);
    }

    List<String> all(String name) {
        return query.all(name);
    }

    Optional<String> text(String name) {
        return has(name) ? Optional.of(all(name).stream().findFirst().orElse("")) : Optional.empty();
    }
}
