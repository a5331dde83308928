package dev.pando.cluster.internal.singleton;

import dev.pando.core.Node;
import dev.pando.core.Self;
import dev.pando.core.Token;
import java.util.Optional;

/// Grants every attempt without asking another node.
public record LocalElection(Node node) implements Election {

    @Override
    public boolean isExclusive() {
        return false;
    }

    @Override
    public Optional<Term> tryAcquire() {
        return Optional.of(this::claim);
    }

    private Optional<Token> claim() {
        Token token = node.nextToken();
        return node.grant(Self.pid(), TOKEN_KEY, token, () -> {}) ? Optional.of(token) : Optional.empty();
    }
}
