package dev.pando.observer.console;

import dev.pando.core.NodeName;
import dev.pando.observer.http.PathHandler.Request;
import dev.pando.observer.http.Tokens;
import dev.pando.observer.internal.EntitySource;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The routes of the [Api] that read entities.
record EntityRoutes(EntitySource source, NodeName node) {

    private static final Logger log = LoggerFactory.getLogger(Console.class);

    /// @param more whether another page follows
    record DeadLetters(List<EntitySource.Letter> deadLetters, boolean more) {}

    EntitySource.Summary summary(Request request) throws EntitySource.Unavailable {
        return source.summary(Api.flag(request, "bounded"));
    }

    DeadLetters deadLetters(Request request) throws Problem, EntitySource.Unavailable {
        long after =
                DeadLetterActions.number("after", request.parameter("after").orElse("0"));
        int limit = Api.limit(request);
        List<EntitySource.Letter> found = source.deadLetters(after, limit + 1);
        return new DeadLetters(found.stream().limit(limit).toList(), found.size() > limit);
    }

    /// The state and the content of items are personal data.
    EntitySource.Details entity(Request request, Tokens.Client<Role> client) throws Problem, EntitySource.Unavailable {
        String kind = request.parameter("kind")
                .filter(text -> !text.isEmpty())
                .orElseThrow(
                        () -> new Problem(Problem.BAD_REQUEST, "kind: is missing; ask for entity?kind=KIND&id=ID"));
        boolean withData = client.role() == Role.OPERATE;
        EntitySource.Details details =
                source.inspect(kind, request.parameter("id").orElse(""), withData);
        if (details.stateBytes() == 0 && details.items().isEmpty()) {
            requireKnown(kind);
        }
        if (withData) {
            log.info("{}: {} has read the state of {}", node, client.name(), details.entity());
        }
        return details;
    }

    private void requireKnown(String kind) throws Problem, EntitySource.Unavailable {
        List<String> kinds = source.summary(true).kinds().stream()
                .map(EntitySource.OfKind::kind)
                .toList();
        if (!kinds.contains(kind)) {
            throw new Problem(Problem.NOT_FOUND, "kind: no node knows it; the kinds are " + String.join(", ", kinds));
        }
    }
}
