package dev.pando.mistakes.transactional;

import dev.pando.Action;
import org.springframework.transaction.annotation.Transactional;

public record Archive(String order) implements Action {

    @Override
    @Transactional
    public void run(String id) {}
}
