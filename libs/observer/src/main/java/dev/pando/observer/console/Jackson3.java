package dev.pando.observer.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.observer.http.HealthProblem;
import java.io.IOException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

/// [Json] by Jackson 3.
final class Jackson3 implements Json.Mapper {

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .addModule(new SimpleModule()
                    .addSerializer(NodeName.class, ToStringSerializer.instance)
                    .addSerializer(Pid.class, ToStringSerializer.instance)
                    .addSerializer(HealthProblem.Severity.class, new Label())
                    .addSerializer(Instant.class, new Time()))
            .changeDefaultPropertyInclusion(
                    _ -> JsonInclude.Value.construct(JsonInclude.Include.NON_ABSENT, JsonInclude.Include.NON_ABSENT))
            .disable(EnumFeature.WRITE_ENUMS_USING_TO_STRING)
            .build();

    private static final class Time extends ValueSerializer<Instant> {
        @Override
        public void serialize(Instant value, JsonGenerator to, SerializationContext context) {
            to.writeString(Json.TIME.format(value));
        }
    }

    private static final class Label extends ValueSerializer<HealthProblem.Severity> {
        @Override
        public void serialize(HealthProblem.Severity value, JsonGenerator to, SerializationContext context) {
            to.writeString(value.label());
        }
    }

    @Override
    public byte[] write(Object value) {
        return MAPPER.writeValueAsBytes(value);
    }

    @Override
    public @Nullable Object read(byte[] json) throws IOException {
        try {
            return MAPPER.readValue(json, Object.class);
        } catch (JacksonException e) {
            throw new IOException(e);
        }
    }
}
