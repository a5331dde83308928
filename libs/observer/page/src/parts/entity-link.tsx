import { link } from "@shared/route";
import { unescaped } from "../text";

/** @param entity the kind and the stored id, such as `Order/17` */
export function EntityLink({ entity }: { entity: string }) {
    const [kind = "", ...id] = entity.split("/");
    return <a href={link("entity", { kind, id: id.join("/") })}>{unescaped(entity)}</a>;
}
