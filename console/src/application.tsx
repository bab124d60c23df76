/** The root of the console. It gives all pages the language, the colours, the API's data and the router. */
import { LoadingOutlined } from '@ant-design/icons';
import { QueryClientProvider } from '@tanstack/react-query';
import { App, ConfigProvider } from 'antd';
import enLocale from 'antd/locale/en_GB';
import zhLocale from 'antd/locale/zh_CN';
import dayjs from 'dayjs';
import 'dayjs/locale/zh-cn';
import { useEffect, useLayoutEffect, useMemo, useState } from 'react';
import { RouterProvider } from 'react-router/dom';
import { queryClient } from './api/query-client.ts';
import { useMode } from './mode.ts';
import { router } from './routes.tsx';
import { ModeContext } from './shell/mode-context.ts';
import { TEXTS } from './texts/all.ts';
import { type Language, LanguageContext, LOCALES, readLanguage, saveLanguage } from './texts/language.ts';
import { PALETTES, themeFor, variablesFor } from './theme.ts';

const ANTD_LOCALES = { zh: zhLocale, en: enLocale };
/** Ant Design's own icon adds "loading" to the button's name for screen readers, sometimes after the loading too. */
const BUTTONS = { autoInsertSpace: false, loadingIcon: <LoadingOutlined aria-hidden /> };

export function Application() {
  const [language, setLanguage] = useState<Language>(readLanguage);
  const [mode, setMode] = useMode();
  const theme = useMemo(() => themeFor(mode), [mode]);
  // The page's language changes together with its texts, not a moment later.
  useLayoutEffect(() => {
    document.documentElement.lang = LOCALES[language];
    dayjs.locale(language === 'zh' ? 'zh-cn' : 'en');
  }, [language]);
  useEffect(() => {
    const { style } = document.documentElement;
    style.colorScheme = mode;
    style.background = PALETTES[mode].background;
    for (const [name, value] of Object.entries(variablesFor(mode))) style.setProperty(name, value);
  }, [mode]);
  const chooseLanguage = (chosen: Language) => {
    saveLanguage(chosen);
    setLanguage(chosen);
    // Answers contain texts in the previous language.
    queryClient.invalidateQueries();
  };
  return (
    <LanguageContext value={{ language, texts: TEXTS[language], choose: chooseLanguage }}>
      <ModeContext value={{ mode, choose: setMode }}>
        <ConfigProvider theme={theme} locale={ANTD_LOCALES[language]} button={BUTTONS}>
          <App>
            <QueryClientProvider client={queryClient}>
              <RouterProvider router={router} />
            </QueryClientProvider>
          </App>
        </ConfigProvider>
      </ModeContext>
    </LanguageContext>
  );
}
