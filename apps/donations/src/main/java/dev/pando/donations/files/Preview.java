package dev.pando.donations.files;

import java.util.List;
import java.util.Optional;

/// How a file is read, for a person to check before anything is recorded.
///
/// @param file the name of the file
/// @param layout the name of the built-in layout that applies, if any
/// @param columns the names of all columns, or their numbers if the file has no header
/// @param ignored the columns that are not read
/// @param notes one line each, on what was assumed or not read
/// @param first the first 10 donations and refunds
/// @param accounts of all rows
public record Preview(
        String file,
        Optional<String> layout,
        List<String> columns,
        List<String> ignored,
        List<String> notes,
        List<FileItem> first,
        Accounts accounts) {

    public Preview {
        columns = List.copyOf(columns);
        ignored = List.copyOf(ignored);
        notes = List.copyOf(notes);
        first = List.copyOf(first);
    }
}
