package dev.pando.mistakes.component;

import dev.pando.Action;
import org.springframework.stereotype.Service;

@Service
public record Welcome(String to) implements Action {

    @Override
    public void run(String id) {}
}
