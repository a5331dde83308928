package dev.pando.donations.files;

import java.time.Instant;
import java.util.Optional;
import org.joda.money.Money;

/// What a row of a file is. Empty rows are none.
public sealed interface TableRow {

    FileRow row();

    /// A donation.
    ///
    /// @param donor as it stands in the file
    /// @param amount more than zero
    /// @param time nothing if nobody says
    /// @param id of its own, if the file has ids
    record Gift(FileRow row, String donor, Money amount, String region, Optional<Instant> time, Optional<String> id)
            implements TableRow {

        /// The donor's name is personal data.
        @Override
        public String toString() {
            return "Gift[" + row + "]";
        }
    }

    /// Money that was given back.
    ///
    /// @param amount more than zero
    record Refund(FileRow row, Money amount) implements TableRow {}

    /// A row whose amount is zero.
    record Nothing(FileRow row) implements TableRow {}

    /// A row that adds up others.
    ///
    /// @param amount as it stands in the file
    /// @param sum whether it is the sum of the rows above; if not, one of them was left out, or read otherwise than
    ///     it was meant
    record Total(FileRow row, String amount, boolean sum) implements TableRow {}

    /// A row that is no donation, and why not.
    ///
    /// @param reason one line that does not name the donor
    /// @param inDoubt whether the row has two meanings, and an option decides
    record Rejected(FileRow row, String reason, boolean inDoubt) implements TableRow {}
}
