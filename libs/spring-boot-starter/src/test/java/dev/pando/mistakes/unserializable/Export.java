package dev.pando.mistakes.unserializable;

import dev.pando.Action;
import javax.sql.DataSource;

public record Export(DataSource database) implements Action {

    @Override
    public void run(String id) {}
}
