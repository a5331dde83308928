package dev.pando.observer.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import dev.pando.core.NodeName;
import dev.pando.core.Pid;
import dev.pando.observer.http.HealthProblem;
import java.io.IOException;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// [Json] by Jackson 2.
final class Jackson2 implements Json.Mapper {

    static final ObjectMapper MAPPER = JsonMapper.builder()
            .addModule(new Jdk8Module())
            .addModule(new SimpleModule()
                    .addSerializer(NodeName.class, ToStringSerializer.instance)
                    .addSerializer(Pid.class, ToStringSerializer.instance)
                    .addSerializer(HealthProblem.Severity.class, new Label())
                    .addSerializer(Instant.class, new Time()))
            .defaultPropertyInclusion(
                    JsonInclude.Value.construct(JsonInclude.Include.NON_ABSENT, JsonInclude.Include.NON_ABSENT))
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private static final class Time extends JsonSerializer<Instant> {
        @Override
        public void serialize(Instant value, JsonGenerator to, SerializerProvider provider) throws IOException {
            to.writeString(Json.TIME.format(value));
        }
    }

    private static final class Label extends JsonSerializer<HealthProblem.Severity> {
        @Override
        public void serialize(HealthProblem.Severity value, JsonGenerator to, SerializerProvider provider)
                throws IOException {
            to.writeString(value.label());
        }
    }

    @Override
    public byte[] write(Object value) throws IOException {
        return MAPPER.writeValueAsBytes(value);
    }

    @Override
    public @Nullable Object read(byte[] json) throws IOException {
        return MAPPER.readValue(json, Object.class);
    }
}
