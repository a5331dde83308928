package dev.pando.club;

import org.jspecify.annotations.Nullable;
import org.springframework.data.annotation.Id;
import org.springframework.data.relational.core.mapping.Table;
import org.springframework.data.repository.CrudRepository;

/// A repository of Spring Data JDBC.
interface Visits extends CrudRepository<Visits.Visit, Long> {

    @Table
    record Visit(@Id @Nullable Long id, String guest) {}
}
