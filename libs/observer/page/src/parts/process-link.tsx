import { link } from "@shared/route";

/** Leads to what is known of the process. */
export function ProcessLink({ node, pid }: { node: string; pid: string }) {
    return (
        <a href={link("processes", { node, pid })} onClick={(event) => event.stopPropagation()}>
            {pid}
        </a>
    );
}
