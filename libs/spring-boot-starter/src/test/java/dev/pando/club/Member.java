package dev.pando.club;

import jakarta.persistence.Cacheable;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Version;
import org.jspecify.annotations.Nullable;

@Entity
@Cacheable
class Member {

    @Id
    String id;

    @Column(unique = true)
    String email;

    @Version
    @Nullable
    Integer version;

    Member() {
        this("", "");
    }

    Member(String id, String email) {
        this.id = id;
        this.email = email;
    }
}
