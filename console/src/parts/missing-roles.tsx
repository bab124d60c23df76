/**
 * Tells a user which role a hidden action needs (USR-13). An action asks with `useMayDo`, and the page around it names
 * all actions that were denied.
 */
import { LockOutlined } from '@ant-design/icons';
import { createContext, type ReactNode, useContext, useEffect, useState } from 'react';
import { USER_ROLES } from '../../../src/domain/users/user-role.ts';
import { adviceOnRole } from '../../../src/domain/users/user-words.ts';
import type { UserRole } from '../api/client.ts';
import { useTexts } from '../texts/language.ts';
import { useMe } from '../use-has-role.ts';

interface Denied {
  readonly role: UserRole;
  readonly label: string;
}

const DeniedContext = createContext<((change: (before: Denied[]) => Denied[]) => void) | null>(null);

/**
 * Whether the user has the role of an action. False until the roles are loaded.
 * @param label the text of the action's button
 */
export function useMayDo(role: UserRole, label: string, orRole = role): boolean {
  const hasRole = useMe()?.roles.some((one) => one === role || one === orRole);
  const change = useContext(DeniedContext);
  useEffect(() => {
    if (hasRole !== false || change === null) return;
    const denied = { role, label };
    change((before) => [...before, denied]);
    return () => change((before) => before.filter((other) => other !== denied));
  }, [hasRole, role, label, change]);
  return hasRole === true;
}

/** @param children gets the notice, and places it */
export function MissingRoles({ children }: { children: (notice: ReactNode) => ReactNode }) {
  const [denied, change] = useState<Denied[]>([]);
  return (
    <DeniedContext value={change}>
      {children(denied.length === 0 ? null : <Notice denied={denied} />)}
    </DeniedContext>
  );
}

function Notice({ denied }: { denied: readonly Denied[] }) {
  const { people } = useTexts();
  const roles = useMe()?.roles ?? [];
  return (
    <div className="soft" role="note">
      {USER_ROLES.map((role) => {
        const labels = new Set(denied.filter((one) => one.role === role).map(({ label }) => label));
        return labels.size === 0 ? null : (
          <div key={role}>
            <LockOutlined aria-hidden />{' '}
            {people.needsRole(
              people.actionList([...labels]),
              people.roleNames[role],
              adviceOnRole(role, roles),
            )}
          </div>
        );
      })}
    </div>
  );
}

/** Shows its children only to users with the role. */
export function WithRole({
  role,
  label,
  orRole,
  children,
}: Denied & { orRole?: UserRole; children: ReactNode }) {
  return useMayDo(role, label, orRole) ? children : null;
}
