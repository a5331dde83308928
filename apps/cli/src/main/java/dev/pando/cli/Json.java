package dev.pando.cli;

import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;

/// The JSON of the commands: the components of records. An empty `Optional` is `null`.
public final class Json {

    public static ObjectMapper mapper() {
        return JsonMapper.builder()
                .addModule(new Jdk8Module())
                // Else a record's `isSound()` would be a property, which nobody could read back.
                .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
                .build();
    }

    private Json() {}
}
